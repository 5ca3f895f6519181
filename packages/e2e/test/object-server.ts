/** An S3-compatible server on the loopback address: `rclone serve s3`, from conda-forge or the makers of rclone. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { env } from 'node:process'
import { createInterface } from 'node:readline'

export interface ObjectServer {
  /** Of its bucket. */
  readonly address: string
  readonly secret: string
  readonly environment: Readonly<Record<string, string>>
  stop(): Promise<void>
}

/** The program in `RCLONE`, or in the path; `undefined` without one that serves S3, which came with release 1.65. */
export function findRclone(): string | undefined {
  const program = env['RCLONE'] ?? 'rclone'
  const { status, stdout } = spawnSync(program, ['serve', 's3', '--help'], { encoding: 'utf8' })
  return status === 0 && stdout.includes('--auth-key') ? program : undefined
}

export async function startObjectServer(
  program: string,
  folder: string,
  flags: readonly string[] = [],
): Promise<ObjectServer> {
  mkdirSync(join(folder, 'archive'), { recursive: true })
  const secret = 'a-secret-of-this-test'
  const key = 'test'
  const child = spawn(
    program,
    ['serve', 's3', '--addr', '127.0.0.1:0', '--auth-key', `${key},${secret}`, ...flags, folder],
    { stdio: ['ignore', 'ignore', 'pipe'], env: { ...env, RCLONE_CONFIG: '/dev/null' } },
  )
  let origin: string | undefined
  for await (const line of createInterface({ input: child.stderr })) {
    origin = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0]
    if (origin !== undefined) break
  }
  child.stderr.resume()
  if (origin === undefined) throw new Error('rclone does not tell its port')
  return {
    address: `${origin}/archive`,
    secret,
    environment: { AWS_ACCESS_KEY_ID: key, AWS_SECRET_ACCESS_KEY: secret },
    stop: async () => {
      if (child.exitCode !== null || child.signalCode !== null) return
      child.kill()
      await once(child, 'exit')
    },
  }
}
