/**
 * Tables with owners in a closed group. The model predicts each write.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { NativeAddress, Tables } from '@bcos-ts/sdk'
import { Prng } from '@bcos-ts/testing/simulator'
import { type Group, type Message, programOf } from './group.ts'
import type { Network, NetworkInit } from './network.ts'
import { membersOf } from './node-files.ts'
import { type AccountName, GROUP_IDS, type Plan, type Step, type TableAction } from './plan.ts'

const ACCOUNTS = ['member2', 'member3'] as const
const CONTRACTS = ['puppet', 'clone'] as const
const STEPS = 14

/** The closed groups of seeds from 3000 on get the extension and a witness, unless their holders of keys share a table. */
export function withTableOwners(plan: Plan): Plan {
  const { seed, features } = plan
  const group = GROUP_IDS.find((id) => features.groups[id].access === 'closed')
  if (seed < 3000 || group === undefined || features.groups[group].hasKeys === true) return plan
  const random = new Prng(seed + 4)
  const own = Array.from({ length: STEPS }, (_, at): Step => {
    const act =
      at < 2 ? 'create' : random.pick(['insert', 'insert', 'insert', 'grant', 'create'] as const)
    const through = random.chance(0.5) && {
      through: random.pick(CONTRACTS),
      isDelegated: random.chance(0.2),
    }
    return {
      kind: 'table',
      group,
      act,
      table: `owned${at % 2}`,
      by: random.pick(ACCOUNTS),
      ...through,
    }
  })
  if (!features.isSingle)
    own.splice(random.below(STEPS), 0, { kind: 'seat', group, action: 'witness' })
  const steps = [...plan.steps]
  const places = own.map(() => random.below(steps.length + 1)).toSorted((a, b) => a - b)
  for (const [at, step] of own.entries()) steps.splice(places[at]! + at, 0, step)
  const hasSafeRules = seed % 2 === 0
  if (hasSafeRules)
    steps.push({ kind: 'table', group, act: 'claimValue', table: '', by: 'member2' })
  const groups = {
    ...features.groups,
    [group]: {
      ...features.groups[group],
      tableOwners: hasSafeRules ? 'safe_rules' : 'table_owners',
    },
  }
  return { seed, features: { ...features, groups }, steps }
}

interface TablesInit extends Pick<NetworkInit, 'features' | 'report'> {
  readonly group: Group
  readonly network: Network
}

export class OwnedTables {
  readonly #init: TablesInit
  readonly #tables = new Map<string, { readonly owner: string; readonly listed: Set<string> }>()
  #rows = 0

  constructor(init: TablesInit) {
    this.#init = init
  }

  /** Resolves with what has happened, for the counts. */
  async take(step: TableAction): Promise<string> {
    const { group, network, features } = this.#init
    const { act, table: name, by } = step
    const caller = step.through ?? by
    const table = this.#tables.get(name)
    if (act === 'create') {
      const signature = 'createTable(string,string,string)'
      const call = group.message(NativeAddress.tableFactory, signature, name, 'id', 'note')
      const isSent = await this.#send(by, this.#through({ ...step, isDelegated: false }, call))
      if (isSent && table === undefined)
        this.#tables.set(name, { owner: caller, listed: new Set() })
      return act
    }
    if (act === 'claimValue') return this.#claimValue(by)
    if (table === undefined) return 'missing'
    if (act === 'insert') return this.#insert(step, table)
    const vote = group.message(
      NativeAddress.permission,
      'insert(string,string)',
      name,
      `0x${group.address(caller)}`,
    )
    const members = membersOf(features, group.id)
    await Promise.all(
      members.slice(0, (members.length >> 1) + 1).map((one) => this.#send(one, vote)),
    )
    await network.agree(group.id)
    const list = group.message(NativeAddress.permission, 'queryByName(string)', name)
    const { output } = await group.client.call(group.address(by), list.to, list.data)
    if (new TextDecoder().decode(output).includes(group.address(caller))) table.listed.add(caller)
    return act
  }

  async #insert(
    step: TableAction,
    { owner, listed }: { owner: string; listed: ReadonlySet<string> },
  ): Promise<string> {
    const { group, network, report } = this.#init
    const { table, by, through: caller = by, isDelegated = false } = step
    const key = String(this.#rows++)
    const signature = 'insert(string,string,string,string)'
    const call = group.message(NativeAddress.crud, signature, table, key, '{"note":"x"}', '')
    const isSent = await this.#send(by, this.#through(step, call))
    const mayWrite =
      !isDelegated &&
      (listed.has(caller) || (caller === owner && (listed.size === 0 || listed.has(by))))
    const rows = await new Tables(group.client, network.account('bank')).select(table, key)
    if (rows.length > 0 && !mayWrite)
      report('rights', 'a stranger has written a table that has an owner', table)
    if (rows.length === 0 && mayWrite && isSent)
      report('access', 'the owner of a table cannot write it', table)
    return rows.length > 0 ? 'written' : 'refused'
  }

  /** Calls a contract with more money than exists. */
  async #claimValue(by: AccountName): Promise<string> {
    const { group, network, report } = this.#init
    const account = network.account(by)
    const sign: typeof account.sign = (fields) => account.sign({ ...fields, value: 10n ** 40n })
    const call = group.message(group.address('puppet'), 'run(bytes)', new Uint8Array(0))
    const isTaken = await group.client.send({ ...account, sign }, call).then(
      () => true,
      () => false,
    )
    await network.agree(group.id)
    if (isTaken) report('rights', 'a contract has seen a value that nobody has paid', by)
    return 'claimValue'
  }

  #through({ through, isDelegated }: TableAction, call: Message): Message {
    const { group } = this.#init
    if (through === undefined) return call
    const program = programOf(isDelegated === true ? 'delegatecall' : 'call', call)
    return group.message(group.address(through), 'run(bytes)', program)
  }

  /** Resolves with whether the transaction has a receipt. A pool pauses an account that has sent too much work. */
  async #send(by: AccountName, message: Message): Promise<boolean> {
    const { group, network } = this.#init
    const isSent = await group.client.send(network.account(by), message).then(
      () => true,
      (error: unknown) => isBcosError(error, 'SDK_TRANSACTION_FAILED'),
    )
    await network.agree(group.id)
    return isSent
  }
}
