import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { reservePorts } from '@bcos-ts/testing/servers'
import { expect, onTestFinished } from 'vitest'

export const NGINX = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin']
  .map((folder) => join(folder, 'nginx'))
  .find((file) => existsSync(file))

/** Runs the configuration of the guide, with the login `reader:sesame`. `folder` has the certificate and gets the logs. */
export async function startNginx(folder: string, nodePort: number): Promise<number> {
  const port = await reservePorts(1)
  const guide = readFileSync(join(ROOT, 'docs/guides/public-node.md'), 'utf8')
  const sample = /```nginx\n([^`]+)/
    .exec(guide)![1]!
    .replace(':8545', `:${nodePort}`)
    .replace('listen 443', `listen 127.0.0.1:${port}`)
    .replaceAll(/\/etc\/ssl\/node|\/var\/log\/nginx/g, folder)
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (kind) => `${kind}_temp_path temp;`,
  )
  writeFileSync(join(folder, 'logins'), 'reader:{PLAIN}sesame\n')
  writeFileSync(
    join(folder, 'nginx.conf'),
    `daemon off; master_process off; pid nginx.pid; events {}
    http { ${paths.join(' ')} auth_basic node; auth_basic_user_file logins; ${sample} }`,
  )
  const server = spawn(NGINX!, ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'], {
    stdio: 'inherit',
  })
  const ended = once(server, 'exit')
  onTestFinished(async () => {
    server.kill('SIGKILL')
    await ended
  })
  await expect.poll(() => existsSync(join(folder, 'nginx.pid'))).toBe(true)
  return port
}
