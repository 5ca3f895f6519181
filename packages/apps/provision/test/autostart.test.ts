/** The unit of an organisation, on a machine whose files lie in a temporary folder and whose programs only take notes. */
import { spawnSync } from 'node:child_process'
import {
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { stopAgentScript } from '../src/alliance/create/agent-scripts.ts'
import {
  findAutostart,
  findProgramSettings,
  installAutostart,
  type Machine,
  planAutostart,
  removeAutostart,
} from '../src/autostart/index.ts'
import { unitText } from '../src/autostart/unit.ts'

const ODD = String.raw`bank 100%h $HOME ${'${USER}'} "a" it's \n;`
const HAS_SYSTEMD = spawnSync('systemd-analyze', ['--version']).status === 0

function write(file: string, text = ''): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

function setUp({ name = 'alliance', hasSystemd = true, crontab = '', failing = '' } = {}) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'bcos-ts-autostart-')))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const [home, calls] = [join(root, 'home'), [] as string[]]
  const folder = join(home, name)
  write(
    join(folder, 'agent/stop.sh'),
    stopAgentScript().replace(/.*\|\| rm -f agent.pid 2.*\n/, ''),
  )
  if (hasSystemd) mkdirSync(join(root, 'run/systemd/system'), { recursive: true })
  const answers: Record<string, string> = {
    getent: `ops:x:1000:1000::${home}:/bin/sh`,
    crontab,
    env: 'Usage: bcos-ts run',
  }
  const machine: Machine = {
    root,
    uid: 0,
    environment: {},
    run: (words) => {
      const [program = ''] = words
      if (!(program in answers)) calls.push(words.join(' '))
      return { isOk: program !== failing, output: answers[program] ?? 'Access denied' }
    },
  }
  return { root, home, folder, machine, calls }
}

function enable(file: string, target: string): void {
  mkdirSync(join(dirname(file), `${target}.wants`))
  symlinkSync(file, join(dirname(file), `${target}.wants`, basename(file)))
}

describe('bcos-ts autostart', () => {
  it('writes, enables and removes a unit, and stops nothing', () => {
    const { root, folder, machine, calls } = setUp()
    const { file, text } = planAutostart(folder, machine)
    const name = basename(file)
    expect(dirname(file)).toBe(join(root, 'etc/systemd/system'))
    expect(text).toContain(`User=${statSync(folder).uid}\n`)
    expect(text).toContain('After=network-online.target')
    const lines = installAutostart(folder, { ...machine, environment: { BCOS_TS_PIN: 'secret' } })
    expect(lines.join('\n')).toContain('does not get BCOS_TS_PIN')
    expect(lines.join('\n') + readFileSync(file, 'utf8')).not.toContain('secret')
    expect(readFileSync(join(folder, 'agent/stop.sh'), 'utf8')).toBe(stopAgentScript())
    expect(findAutostart(folder, machine).kind).toBe('none')
    enable(file, 'multi-user.target')
    expect(findAutostart(folder, machine).kind).toBe('systemd')
    removeAutostart(folder, machine)
    expect(findAutostart(folder, machine).kind).toBe('none')
    expect(calls).toEqual(
      ['daemon-reload', `enable --now ${name}`, `disable ${name}`, 'daemon-reload'].map(
        (words) => `systemctl ${words}`,
      ),
    )
    expect(() => removeAutostart(folder, machine)).toThrow(`there is no ${file}`)
  })

  it('counts the unit of a user only with lingering', () => {
    const { root, home, folder, machine } = setUp()
    const { file, text } = planAutostart(folder, { ...machine, uid: 1000 })
    expect(dirname(file)).toBe(join(home, '.config/systemd/user'))
    expect(text).not.toContain('User=')
    write(file, text)
    enable(file, 'default.target')
    expect(findAutostart(folder, machine)).toEqual({ kind: 'login', user: 'ops' })
    write(join(root, 'var/lib/systemd/linger/ops'))
    expect(findAutostart(folder, machine).kind).toBe('systemd')
  })

  it('switches lingering on for a user, and writes nothing when that is refused', () => {
    const install = (failing: string) => {
      const { folder, machine, calls } = setUp({ failing })
      if (statSync(folder).uid === 0) chownSync(folder, 1000, 1000)
      const user = { ...machine, uid: statSync(folder).uid }
      return { run: () => installAutostart(folder, user), calls, ...planAutostart(folder, user) }
    }
    const [allowed, refused] = [install(''), install('loginctl')]
    allowed.run()
    expect(allowed.calls).toEqual([
      'loginctl enable-linger ops',
      'systemctl --user daemon-reload',
      `systemctl --user enable --now ${basename(allowed.file)}`,
    ])
    expect(refused.run).toThrow('ask an administrator to run "loginctl enable-linger ops"')
    expect(existsSync(refused.file)).toBe(false)
  })

  it('gives a line for cron that the doctor knows, on a machine without systemd', () => {
    const { root, folder, machine } = setUp({ name: ODD, hasSystemd: false })
    let line = ''
    try {
      installAutostart(folder, machine)
    } catch (error) {
      line = /@reboot .*/.exec(String(error))?.[0] ?? ''
    }
    expect(existsSync(join(root, 'etc'))).toBe(false)
    write(join(folder, 'bcos-ts'), 'printf %s "$2"')
    const command = line.replace('@reboot ', '').replaceAll(String.raw`\%`, '%')
    expect(spawnSync('sh', ['-c', command], { encoding: 'utf8' }).stdout).toBe(folder)
    write(join(root, 'etc/cron.d/bcos'), line)
    expect(findAutostart(folder, machine).kind).toBe('cron')
  })

  it.each([
    ['@reboot sh ~/alliance/start_all.sh', 'cron'],
    ['  @reboot\tsleep 9; sh "$HOME/alliance/start_all.sh" >/dev/null', 'cron'],
    ['@reboot cd alliance && sh start_all.sh', 'cron'],
    ['@reboot /bin/sh ~/alliance/bcos-ts autostart ~/alliance --watch', 'cron'],
    ['# @reboot sh ~/alliance/start_all.sh', 'none'],
    ['@reboot sh ~/alliance-2/start_all.sh', 'none'],
    ['@reboot sh /old/alliance/start_all.sh', 'none'],
    ['@daily sh ~/alliance/start_all.sh', 'none'],
  ])('reads the crontab %j as %s', (crontab, kind) => {
    const { folder, machine } = setUp({ crontab })
    expect(findAutostart(folder, machine).kind).toBe(kind)
  })

  it('finds a BCOS_TS that overrides the launcher', () => {
    const { folder, machine } = setUp({ crontab: '@reboot BCOS_TS=/a sh ~/alliance/start_all.sh' })
    const place = `${planAutostart(folder, machine).file}.d/override.conf`
    write(place, '[Service]\n#Environment=BCOS_TS=/b\nEnvironment=BCOS_TS_PIN=1 "BCOS_TS=/c"\n')
    expect(findProgramSettings(folder, machine)).toEqual([
      { place, program: '/c' },
      { place: 'the crontab', program: '/a' },
    ])
  })

  it('reports a refusal of systemd, and a path that no unit can name', () => {
    const { folder, machine } = setUp({ failing: 'systemctl' })
    expect(() => installAutostart(folder, machine)).toThrow(/Access denied.*journalctl/)
    expect(() => unitText('/a\nExecStartPre=/b', 'system', 0)).toThrow('control character')
  })

  it.skipIf(!HAS_SYSTEMD).each(['system', 'user'] as const)(
    'has a %s unit that systemd reads with the path as it is',
    (scope) => {
      const { root, folder } = setUp({ name: ODD })
      const file = join(root, 'member.service')
      write(file, unitText(folder, scope, 1000))
      const verify = (level: string) =>
        spawnSync('systemd-analyze', ['verify', '--man=no', file], {
          encoding: 'utf8',
          env: { ...process.env, SYSTEMD_LOG_LEVEL: level },
        })
      const { status, stderr } = verify('info')
      expect([status, stderr.includes('member.service')]).toEqual([0, false])
      // The dump has the quotes of a shell. Variables are replaced only at the start, which makes one dollar of two.
      const [, line = ''] = /Command Line: (.* run .*)/.exec(verify('debug').stdout) ?? []
      const words = spawnSync('sh', ['-c', `printf '%s\\n' ${line}`], { encoding: 'utf8' }).stdout
      expect(words.split('\n')[3]).toBe(folder.replaceAll('$', () => '$$'))
    },
  )
})
