import { copyFileSync, writeFileSync } from 'node:fs'
import { expect } from 'vitest'
import { type Block, commandsOf } from './blocks.ts'
import { type GuideMembers, typistOf } from './guide-members.ts'
import type { Job } from './shell.ts'

export const NAMES: readonly string[] = ['bank-a', 'bank-b', 'bank-c', 'authority']

/** These commands have no terminal, so the option answers their question. */
const TRUSTEE = '--trustee authority'

/** Follows the guide on alliances, and keeps what a careful reader keeps: the recovery file and its passphrase. */
export function guideOf(members: GuideMembers, flags: string): (block: Block) => Promise<string> {
  const lines = new Map<string, string>()
  const joins = new Map<string, { readonly job: Job; readonly words: string }>()
  const keepSecret = (name: string, output: string): void => {
    copyFileSync(members.path(name, `${name}.recovery`), members.path(`${name}.recovery`))
    writeFileSync(members.path(`${name}.words`), /Passphrase: (.*)/.exec(output)?.[1] ?? '')
  }
  const type = async (command: string): Promise<string> => {
    const name = typistOf(command)
    if (command.includes('alliance create')) {
      const output = await members.type(
        name,
        command.replace('--backup-to', `${flags} ${TRUSTEE} $&`),
      )
      for (const [, to = '', line = ''] of output.matchAll(/this to (\S+)\. .*\n.* join (\S+)/g))
        lines.set(to, line)
      keepSecret(name, output)
      return output
    }
    if (command.includes('alliance join')) {
      const line = `${lines.get(name)} ${name === 'authority' ? '' : TRUSTEE}`
      const job = members.start(name, command.replace(/\w+…/, line))
      const [, words = ''] = await job.printed(/Your words: (.*)\n/)
      joins.set(name, { job, words })
      keepSecret(name, job.output())
      return job.output()
    }
    if (!command.includes('approve')) {
      await members.agree()
      return members.type(name, command)
    }
    expect(await (joins.get(name)?.job.ended ?? 0)).toBe(0)
    const { requests } = await members.view(name)
    const answers = [...requests.map((request) => joins.get(request.name)?.words), 'yes']
    return members.type(name, command, { input: `${answers.join('\n')}\n` })
  }
  return async (block) => {
    let output = ''
    for (const command of commandsOf(block)) output += await type(command)
    return output
  }
}
