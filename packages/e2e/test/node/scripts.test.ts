// @module-tag system
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { planChain } from '@bcos-ts/fixtures/chain-builder/plans'
import { runProgram } from '@bcos-ts/fixtures/cli/run'
import { parseHostList, writeChain } from '@bcos-ts/provision'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'

/** Stands in the place of bcos-ts: says that it runs, takes signal files, ends on SIGTERM. */
const PROGRAM = `
import { existsSync, rmSync } from 'node:fs'
const [command, flag] = process.argv.slice(2)
const config = 'config.ini'
console.log('called with', command, flag)
console.log('allocator', process.env.MALLOC_ARENA_MAX, 'options', process.env.NODE_OPTIONS)
if (existsSync('fail')) { console.log('cannot open the database'); process.exit(1) }
if (existsSync('slow')) console.log('Initializing...')
const starting = setInterval(() => {
  if (existsSync('slow')) return
  clearInterval(starting)
  console.log('The node is running...')
}, 100)
process.on('SIGTERM', () => setTimeout(() => process.exit(0), 100))
setInterval(() => {
  for (const name of ['append_group', 'reset_certificate_whitelist', 'reset_allowlist']) {
    rmSync(config + '.' + name, { force: true })
  }
}, 50)
`

/** Output and exit code of a script. */
async function sh(script: string): Promise<{ readonly code: number; readonly out: string }> {
  const { exitCode, out } = await runProgram('sh', [script])
  return { code: exitCode, out }
}

let folder: string
let host: string

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "bcos-ts it's "))
  const program = join(folder, 'program.mjs')
  writeFileSync(program, PROGRAM)
  const plan = await planChain({
    hosts: parseHostList('127.0.0.1:2'),
    command: [process.execPath, program],
  })
  await writeChain(plan, join(folder, 'nodes'))
  host = join(folder, 'nodes', '127.0.0.1')
})

afterEach(async () => {
  await sh(join(host, 'stop_all.sh'))
  rmSync(folder, { recursive: true, force: true })
})

const node = (path: string): string => join(host, 'node0', path)

describe('the scripts of a chain', () => {
  it('start all nodes once, and stop them', async () => {
    const started = await sh(join(host, 'start_all.sh'))
    expect(started.code).toBe(0)
    expect(started.out).toMatch(/node0 start successfully/)
    expect(started.out).toMatch(/node1 start successfully/)
    const pid = readFileSync(node('node.pid'), 'utf8')
    expect(readFileSync(node('nohup.out'), 'utf8')).toContain('called with start -c')
    const again = await sh(node('start.sh'))
    expect(again).toEqual({ code: 0, out: ` node0 runs already pid=${pid}` })
    expect(readFileSync(node('node.pid'), 'utf8')).toBe(pid)
    const stopped = await sh(join(host, 'stop_all.sh'))
    expect(stopped.out).toMatch(/node1 stopped/)
    expect(existsSync(node('node.pid'))).toBe(false)
    expect(await sh(node('stop.sh'))).toEqual({ code: 0, out: ' node0 does not run\n' })
  })

  it.skipIf(!existsSync('/usr/bin/flock'))(
    'start one process when they run at once (skipped: install flock)',
    async () => {
      await Promise.all(Array.from({ length: 4 }, () => sh(node('start.sh'))))
      expect(readFileSync(node('nohup.out'), 'utf8').match(/called with/g)).toHaveLength(1)
    },
  )

  it.skipIf(process.geteuid?.() !== 0)(
    'leave no file of root in the folder of another user (skipped: run as root)',
    async () => {
      await runProgram('chown', ['-R', '65534:65534', host])
      expect((await sh(node('start.sh'))).code).toBe(0)
      await sh(node('scripts/monitor.sh'))
      expect((await runProgram('find', [host, '!', '-user', '65534'])).out).toBe('')
    },
  )

  it(
    'keep the memory of a node small, unless its operator wants it otherwise',
    { tags: 'long' },
    async () => {
      const start = async (environment: string): Promise<string> => {
        await sh(node('stop.sh'))
        await runProgram('sh', ['-c', `${environment} "$0"`, node('start.sh')])
        return readFileSync(node('nohup.out'), 'utf8').split('\n').at(-3) ?? ''
      }
      const own = 'MALLOC_ARENA_MAX=4 NODE_OPTIONS=--max-semi-space-size=8'
      expect(await start('env -u NODE_OPTIONS')).toBe(
        'allocator 1 options --max-semi-space-size=8 ',
      )
      expect(await start(own)).toBe(
        'allocator 4 options --max-semi-space-size=8 --max-semi-space-size=8',
      )
    },
  )

  it('set what the guide for service managers sets', () => {
    const guide = readFileSync(
      new URL('../../../../docs/operating/README.md', import.meta.url),
      'utf8',
    )
    const ofUnit = [...guide.matchAll(/^Environment=(.*)$/gm)].flatMap(([, line]) =>
      line?.split(' '),
    )
    const script = readFileSync(node('start.sh'), 'utf8')
    const ofScript = [...script.matchAll(/^export (\w+)="(?:\$\{\w+:-)?([^ }]+)/gm)]
    expect(ofScript.map(([, name, value]) => `${name}=${value}`)).toEqual(ofUnit)
    const image = readFileSync(new URL('../../../../Dockerfile', import.meta.url), 'utf8')
    for (const variable of ofUnit) expect(image).toContain(variable)
  })

  it('say why a node does not start', async () => {
    writeFileSync(node('fail'), '')
    const { code, out } = await sh(node('start.sh'))
    expect(code).toBe(1)
    expect(out).toContain('cannot open the database')
  })

  it('do not take a success of an earlier start for one of now', async () => {
    writeFileSync(node('nohup.out'), 'The node is running...\n')
    writeFileSync(node('fail'), '')
    expect((await sh(node('start.sh'))).code).toBe(1)
  })

  it('show only the errors of this start', async () => {
    writeFileSync(node('nohup.out'), 'error: of last week\n')
    writeFileSync(node('fail'), '')
    expect((await sh(node('start.sh'))).out).not.toContain('last week')
  })

  it('say that a node is still starting', async () => {
    writeFileSync(node('slow'), '')
    const start = () => runProgram('sh', ['-c', 'BCOS_TS_START_SECONDS=1 "$0"', node('start.sh')])
    const starting = { exitCode: 3, out: expect.stringContaining('node0 is still starting') }
    expect(await start()).toMatchObject(starting)
    await expect.poll(start).toMatchObject(starting)
    rmSync(node('slow'))
    await expect.poll(async () => (await start()).out).toContain('runs already')
  })

  it.each([
    ['a service manager', 'program.mjs', ['start', '--config=./config.ini']],
    ['the scripts of 2.x', 'fisco-bcos', ['-c', 'config.ini']],
  ])('find a node of %s', async (_, name, args) => {
    const program = join(host, name)
    symlinkSync(join(folder, 'program.mjs'), program)
    const child = spawn(process.execPath, ['--no-warnings', program, ...args], { cwd: node('') })
    onTestFinished(() => void child.kill())
    await once(child.stdout, 'data')
    expect((await sh(node('start.sh'))).out).toBe(` node0 runs already pid=${child.pid}\n`)
    expect((await sh(join(host, 'node1', 'stop.sh'))).out).toBe(' node1 does not run\n')
    expect((await sh(node('scripts/reload_whitelist.sh'))).code).toBe(0)
    expect((await sh(node('stop.sh'))).out).toContain('node0 stopped; another program started it')
    await expect.poll(() => child.exitCode ?? child.signalCode).not.toBeNull()
  })

  it('do not take other programs that name config.ini for a node', async () => {
    const child = spawn('sh', ['-c', 'echo; read line', 'bcos-ts', 'start', '-c', 'config.ini'], {
      cwd: node(''),
    })
    onTestFinished(() => void child.kill())
    await once(child.stdout, 'data')
    expect(await sh(node('stop.sh'))).toEqual({ code: 0, out: ' node0 does not run\n' })
  })

  it('do not stop a process that got the id of a node which has gone', async () => {
    await sh(join(host, 'node1', 'start.sh'))
    const other = readFileSync(join(host, 'node1', 'node.pid'), 'utf8')
    writeFileSync(node('node.pid'), other)
    expect(await sh(node('stop.sh'))).toEqual({ code: 0, out: ' node0 does not run\n' })
    expect((await sh(join(host, 'node1', 'start.sh'))).out).toContain('runs already')
  })

  it('make a running node read its files again', async () => {
    await sh(node('start.sh'))
    for (const script of ['load_new_groups', 'reload_whitelist', 'reload_sdk_allowlist']) {
      const { code, out } = await sh(node(`scripts/${script}.sh`))
      expect([script, code, out]).toEqual([script, 0, expect.stringMatching(/^ node0 /)])
    }
    await sh(node('stop.sh'))
    expect((await sh(node('scripts/load_new_groups.sh'))).code).toBe(1)
    expect(existsSync(node('config.ini.append_group'))).toBe(false)
  })

  it('refuse a whitelist with a bad line', async () => {
    await sh(node('start.sh'))
    const config = readFileSync(node('config.ini'), 'utf8')
    writeFileSync(node('config.ini'), config.replace(';cal.0=', 'cal.0=not a node id'))
    const { code, out } = await sh(node('scripts/reload_whitelist.sh'))
    expect(code).toBe(1)
    expect(out).toContain('cal.0=not a node id')
  })

  it('read a whitelist that was saved on Windows', { tags: 'long' }, async () => {
    await sh(node('start.sh'))
    const config = readFileSync(node('config.ini'), 'utf8')
    const text = config.replace(';cal.0=', `\tcal.0=${'ab'.repeat(64)}`).replaceAll('\n', '\r\n')
    for (const encoding of ['utf8', 'utf16le'] as const) {
      writeFileSync(node('config.ini'), text, encoding)
      expect((await sh(node('scripts/reload_whitelist.sh'))).code).toBe(0)
    }
  })

  it('bring back a node that has gone', async () => {
    const { out } = await sh(node('scripts/monitor.sh'))
    expect(out).toMatch(/node0: is not running/)
    expect((await sh(node('start.sh'))).out).toContain('runs already')
  })

  it('work after the chain was moved', async () => {
    const moved = join(folder, 'moved')
    renameSync(join(folder, 'nodes'), moved)
    host = join(moved, '127.0.0.1')
    expect((await sh(join(host, 'start_all.sh'))).code).toBe(0)
  })

  it('say what to do where bcos-ts is missing', async () => {
    rmSync(join(folder, 'program.mjs'))
    const launched = spawnSync('/bin/sh', [join(host, 'bcos-ts'), '-v'], {
      env: { PATH: folder },
    })
    expect(launched.status).toBe(127)
    expect(launched.stderr.toString()).toContain('BCOS_TS')
    const named = spawnSync('/bin/sh', [join(host, 'bcos-ts'), '-v'], {
      env: { PATH: folder, BCOS_TS: '/bin/echo' },
    })
    expect(named.stdout.toString()).toBe('-v\n')
  })
})

/** Stands in the place of a container engine: notes its arguments, and a container is a file. */
const DOCKER = `#!/bin/sh
echo "$BCOS_TS_USER $*" >>calls
case $4 in
up) touch container ;;
stop) rm -f container ;;
ps) [ ! -e container ] || echo 0123456789abcdef ;;
logs) echo Initializing...; if [ -e fail ]; then echo 'error: no database'; else echo 'It is running...'; fi ;;
esac
`

it('the scripts of a chain in containers call Docker Compose', async () => {
  const plan = await planChain({ hosts: parseHostList('127.0.0.1:1'), hasContainers: true })
  await writeChain(plan, join(folder, 'contained'))
  writeFileSync(join(folder, 'docker'), DOCKER, { mode: 0o755 })
  const at = (path: string): string => join(folder, 'contained/127.0.0.1/node0', path)
  const run = (script: string) =>
    runProgram('sh', ['-c', 'PATH="$1:$PATH" "$0"', at(script), folder])
  expect((await run('start.sh')).out).toBe(' node0 start successfully pid=0123456789ab\n')
  expect(readFileSync(at('calls'), 'utf8')).toContain(
    `${process.getuid?.()}:${process.getgid?.()} compose -f ../compose.yaml up -d --force-recreate node0`,
  )
  expect((await run('start.sh')).out).toContain('runs already')
  expect((await run('stop.sh')).out).toBe(' node0 stopped\n')
  writeFileSync(at('fail'), '')
  expect(await run('start.sh')).toMatchObject({
    exitCode: 1,
    out: expect.stringContaining('no database'),
  })
  expect(existsSync(at('container'))).toBe(false)
})
