import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import { Terminal } from '@bcos-ts/shell/internal'
import { describe, expect, it } from 'vitest'
import { main } from './main.ts'

async function helpOf(...args: readonly string[]): Promise<string> {
  const output = new PassThrough()
  const terminal = new Terminal({
    input: new PassThrough(),
    output,
    errors: output,
    hasColors: false,
  })
  expect(await main(args, terminal)).toBe(0)
  return text(output.end())
}

/** The headings after the options, each with the names of its commands. */
function groupsOf(help: string): readonly (readonly [heading: string, names: string])[] {
  const sections = help.trim().split('\n\n')
  const options = sections.findIndex((section) => section.startsWith('Options:'))
  return sections.slice(options + 1).map((section) => {
    const names = Array.from(section.matchAll(/^ {2}(\S+)/gm), ([, name]) => name)
    return [section.slice(0, section.indexOf('\n')), names.join(' ')]
  })
}

describe('the help of bcos-ts', () => {
  it.each(['--help', '-h', 'help'])(
    'groups all public commands by purpose with %s',
    async (flag) => {
      expect(groupsOf(await helpOf(flag))).toEqual([
        [
          'Create and run a chain:',
          'demo dev build-chain add-node start run autostart query-server',
        ],
        ['Use a chain:', 'compile console web index evidence'],
        [
          'Do business as a member of an alliance:',
          'balance pay lists payments transfers statement asset invoice offer document redeem operations',
        ],
        ['Work with other organisations and chains:', 'alliance approve group extension relay'],
        [
          'Manage keys and certificates:',
          'account cert token close-ports node-id encrypt key-manager',
        ],
        ['Back up and export data:', 'recover backup restore verify export archive move'],
        ['Find problems:', 'doctor why-stuck difference explain'],
        ['Test and measure:', 'bench simulate replay'],
        ['About this program:', 'version help'],
      ])
    },
  )

  it('shows each command with the arguments and the description of its own help', async () => {
    const lines = [...(await helpOf('--help')).matchAll(/^ {2}((\S+) \[options\].*?) {2,}(.*)/gm)]
    expect(lines.length).toBeGreaterThan(40)
    for (const [, usage = '', name = '', description = ''] of lines) {
      const own = (await helpOf(name, '--help')).replace(' [command]', '').replaceAll(/\s+/g, ' ')
      expect(own).toContain(`Usage: bcos-ts ${usage} ${description} `)
    }
  })

  it('lists the subcommands of a command without its group', async () => {
    const help = await helpOf('cert', '--help')
    expect(groupsOf(help)).toEqual([['Commands:', 'issue renew show help']])
    expect(await helpOf('help', 'cert')).toBe(help)
  })
})
