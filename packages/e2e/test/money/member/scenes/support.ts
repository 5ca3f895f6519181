/**
 * What all scenes use. A scene is a fixed story with its own assertions, and continues the scenes before it in its file.
 * @module
 */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { accountFromPem } from '@bcos-ts/sdk'
import { expect } from 'vitest'
import { type Machine, SITE, type Trace } from '../machine.ts'
import { within } from '../system.ts'

/** The commands and requests of the present scene. */
export const traced: string[] = []
export const trace: Trace = (line) =>
  void traced.push(line.replaceAll(`${SITE}/`, '').replaceAll(/\s+/g, ' '))

/** Waits in simulated time until the assertions hold, or throws the one that does not. */
export async function eventually(check: () => Promise<void>): Promise<void> {
  const holds = () =>
    check().then(
      () => true,
      () => false,
    )
  if (!(await within(60, holds, 200))) await check()
}

async function printedBy(machine: Machine, line: string, succeeds: boolean) {
  const { code, printed } = await machine.run(line)
  expect(code === 0, `"${line}" exits with ${code}`).toBe(succeeds)
  return printed
}

/** The output of a command that must succeed. */
export const outputOf = async (machine: Machine, line: string): Promise<string> =>
  (await printedBy(machine, line, true)).output

/** The warnings of a command that must succeed. */
export const warningOf = async (machine: Machine, line: string): Promise<string> =>
  (await printedBy(machine, line, true)).errors

/** The error of a command that must fail. */
export const errorOf = async (machine: Machine, line: string): Promise<string> =>
  (await printedBy(machine, line, false)).errors

export type NewAccount = ReturnType<typeof accountFromPem>

export async function newAccount(machine: Machine): Promise<NewAccount> {
  const [, file = ''] = /(\S+\.pem)\b/.exec(await machine.must('account new')) ?? []
  return accountFromPem(readFileSync(resolve(machine.disk, file), 'utf8'))
}
