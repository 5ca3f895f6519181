/**
 * Founds each shape of alliance once, with the commands of the guide. Every plan gets a copy of its folders.
 * @module
 */
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { sleep } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import { Violation } from '../bank/findings.ts'
import { Machine, type MachineName, ROOT, SITE, type Trace } from './machine.ts'
import { type Program, stopServers } from './programs.ts'
import { time, within } from './system.ts'

export type ShapeName = 'lender' | 'supplier' | 'pair' | 'guide' | 'trade'

interface Shape {
  /** The first one founds the alliance. */
  readonly banks: readonly [MachineName, ...MachineName[]]
  readonly others: readonly MachineName[]
  readonly flags: string
}

export const SHAPES: Readonly<Record<ShapeName, Shape>> = {
  lender: { banks: ['home'], others: ['rival'], flags: '--participants rival' },
  supplier: { banks: ['rival'], others: ['home'], flags: '--participants home' },
  pair: { banks: ['rival', 'home'], others: [], flags: '--invite home --approvals 1' },
  guide: {
    banks: ['rival', 'ally', 'home'],
    others: ['authority'],
    flags: '--invite ally,home --regulator authority',
  },
  trade: { banks: ['bank'], others: ['buyer', 'supplier'], flags: '--participants buyer,supplier' },
}

export interface Features {
  readonly shape: ShapeName
  readonly suite: SuiteName
}

export const invitationsIn = (text: string): readonly string[] =>
  [...text.matchAll(/alliance join (\S{40,})/g)].map(([, one = '']) => one)

/** The approvers type the words of a running `alliance join`. Resolves with whether all of them could. */
export async function approveJoin(
  joining: Program,
  name: string,
  approvers: readonly Machine[],
): Promise<boolean> {
  const words = (): string | undefined => /Your words: (.*)/.exec(joining.text)?.[1]
  await within(60, () => joining.hasEnded || words() !== undefined, 25)
  if (words() === undefined) return false
  for (const one of approvers) {
    const approves = async () => (await one.run(`approve ${name} ${words()}`)).code === 0
    if (!(await within(3, approves, 1000))) return false
  }
  return true
}

export async function admit(
  machine: Machine,
  { name, invitation }: { readonly name: string; readonly invitation: string },
  approvers: readonly Machine[],
): Promise<string> {
  const joining = machine.begin(
    `alliance join ${invitation} ${machine.place} ${backupsOf(machine)}`,
  )
  if (!(await approveJoin(joining, name, approvers)) || !(await machine.finish(joining)).isDone)
    throw new Violation('access', 'an invited member cannot join', joining.text)
  return joining.text
}

/** Only these members ever need their backups. */
const backupsOf = ({ name, backups }: Machine): string =>
  ['home', 'spare', 'bank', 'supplier', 'newcomer'].includes(name) ? backups : '--without-backups'

async function found({ shape, suite }: Features, machines: readonly Machine[]): Promise<void> {
  const { banks, flags } = SHAPES[shape]
  const [founder, others] = [machines[0]!, machines.slice(1)]
  mkdirSync(SITE)
  writeFileSync(join(SITE, 'passphrase'), 'a long passphrase\n')
  const own = `${founder.place} ${backupsOf(founder)} ${suite === 'guomi' ? '--guomi' : ''}`
  const said = await founder.must(`alliance create ${founder.name} ${flags} ${own}`)
  for (const [at, invitation] of invitationsIn(said).entries()) {
    const machine = others[at]!
    const approvers = machines.slice(0, Math.min(at + 1, banks.length, 2))
    const trustee = shape === 'guide' && machine.name === 'home' ? '--trustee authority' : ''
    await admit(machine, { name: machine.name, invitation: `${invitation} ${trustee}` }, approvers)
  }
  for (const bank of machines.slice(1, banks.length)) await bank.must('group accept business', 30)
  for (const one of machines) await one.must('asset list', 60)
  // The agents give the last member its seat, and make their first backups.
  await sleep(time, 10_000)
}

/** Stops all programs, and removes the files of all machines. */
export async function clearSite(): Promise<void> {
  await stopServers(SITE)
  process.chdir(ROOT)
  rmSync(SITE, { recursive: true, force: true })
}

/** Starts the nodes and agents of an alliance that has neither assets nor users. */
export async function startAlliance(features: Features, trace: Trace): Promise<void> {
  const { banks, others } = SHAPES[features.shape]
  const machines = [...banks, ...others].map((name) => new Machine(name, trace))
  const original = join(ROOT, `${features.shape}-${features.suite}`)
  await clearSite()
  if (existsSync(original)) cpSync(original, SITE, { recursive: true })
  else {
    await found(features, machines)
    await stopServers(SITE)
    cpSync(SITE, original, { recursive: true })
  }
  for (const one of machines) await one.start()
}
