/**
 * The standby and the replaced keys of `member0` in a closed group, with the votes that the agents of an alliance choose.
 * This member has registered all paying accounts, so each of its steps must leave them their rights.
 * @module
 */
import { memberSteps } from '@bcos-ts/alliance/internal/agent'
import { toHex } from '@bcos-ts/common'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import {
  decodeClosedGroup,
  GROUP_MEMBERS_ADDRESS,
  type GroupMember,
} from '@bcos-ts/protocol/internal'
import { accountOf, type Client, isOutcomeUnknown, type SigningAccount } from '@bcos-ts/sdk'
import type { Group } from './group.ts'
import type { Network, NetworkInit } from './network.ts'
import { type AccountName, MEMBERS, type SeatAction } from './plan.ts'
import { until } from './time.ts'

/** The account of the node that does not seal. Nobody has its key. */
const SPARE = '5b'.repeat(20)
const SET_ACCOUNTS = 'setAccounts(string,string)'

interface SeatsInit extends Pick<NetworkInit, 'time' | 'report'> {
  readonly group: Group
  readonly network: Network
}

export class Seats {
  readonly #init: SeatsInit
  #standby: Client | undefined
  #standbyId = ''
  #isSeated = false
  #keys = 0

  constructor(init: SeatsInit) {
    this.#init = init
  }

  async take(action: SeatAction): Promise<void> {
    if (action === 'newAccount') return this.#replaceAccount()
    if (action === 'witness') return this.#passThroughWitness()
    if (this.#standby === undefined) {
      await this.#send(MEMBERS, SET_ACCOUNTS, GROUP_MEMBERS_ADDRESS, 'write')
      await this.#replaceKey()
    }
    this.#isSeated = action === 'newKey' || !this.#isSeated
    await this.#vote(true)
    if (action === 'newKey') await this.#replaceKey()
  }

  async #replaceKey(): Promise<void> {
    const { network, group, time } = this.#init
    const keys = network.keysOf(`standby${this.#keys++}`)
    this.#standbyId = toHex(keys.publicKey)
    await this.#vote(false)
    const standby = await network.startStandby(group.id, keys)
    this.#standby = standby
    const height = await network.agree(group.id)
    await until(
      time,
      'the standby has all blocks',
      async () => (await standby.getBlockNumber().catch(() => -1)) >= height,
    )
    await this.#vote(true)
  }

  /** Sends votes until the chain has the wanted members. */
  async #vote(isStandbyReady: boolean): Promise<void> {
    const { network, group, report } = this.#init
    const ids = network.nodeIds(group.id)
    const twins = this.#isSeated ? [this.#standbyId, ids[0]!] : [ids[0]!, this.#standbyId]
    const wanted = MEMBERS.map((name, index): GroupMember => ({
      member: network.account(name).address,
      role: 'sealer',
      nodeId: index === 0 ? twins[0]! : ids[index]!,
    }))
    wanted.push({ member: SPARE, role: 'observer', nodeId: twins[1]! })
    const current = new Set(isStandbyReady ? [...ids, this.#standbyId] : ids)
    for (let round = 0; round < 5; round++) {
      const [sealers, observers] = await Promise.all([
        group.client.getSealerList(),
        group.client.getObserverList(),
      ])
      if (sealers.filter((id) => !ids.slice(1).includes(id)).length > 1)
        report('rights', 'two nodes vote for one member')
      if (!(await this.#mayWrite(network.account('alice'))))
        report('rights', 'an account cannot write while its member changes its node')
      const actual = { sealers, observers, current, connected: current }
      const [step] = memberSteps({
        wanted,
        present: await this.#members(),
        actual,
        isVersion2: true,
      })
      if (step === undefined) return
      const role = step.isWriter === true ? 'writer' : step.role
      await this.#send(
        MEMBERS.slice(1),
        'setMember(address,string,string)',
        step.member,
        role,
        step.nodeId,
      )
    }
    report('progress', 'the votes on a node have no effect')
  }

  /** `member3` seals as a witness for a while, as agents vote for one. It must neither write nor vote then. */
  async #passThroughWitness(): Promise<void> {
    const { network, group, report } = this.#init
    const { address } = network.account('member3')
    const { nodeId = '' } = (await this.#members()).find(({ member }) => member === address) ?? {}
    const vote = (by: readonly AccountName[], role: string) =>
      this.#send(by, 'setMember(address,string,string)', address, role, nodeId)
    await vote(MEMBERS.slice(0, 3), 'leaving')
    if (await this.#mayWrite(network.account('member3'))) report('rights', 'a witness writes')
    if (!(await group.client.getSealerList()).includes(nodeId))
      report('progress', 'a witness does not seal')
    await vote(MEMBERS.slice(0, 2), 'sealer')
    if (!(await this.#mayWrite(network.account('member3'))))
      report('access', 'two of three banks cannot decide beside a witness')
  }

  async #replaceAccount(): Promise<void> {
    const { network, report } = this.#init
    const next = () => accountOf(network.keysOf(`clerk${this.#keys++}`).secretKey, network.suite)
    const [old, fresh] = [next(), next()]
    await this.#send(['member0'], SET_ACCOUNTS, `${old.address},${fresh.address}`, 'write')
    const hasWritten = await this.#mayWrite(old)
    await this.#send(['member0'], SET_ACCOUNTS, old.address, 'none')
    if (!hasWritten || (await this.#mayWrite(old)) || !(await this.#mayWrite(fresh)))
      report('rights', 'a replaced account has kept its right, or the new one lacks it')
  }

  async #mayWrite(account: SigningAccount): Promise<boolean> {
    const { group } = this.#init
    return group.client.send(account, group.message(GROUP_MEMBERS_ADDRESS, 'describe()')).then(
      ({ status }) => status !== 25,
      (error: unknown) => !String(error).includes('This group is closed'),
    )
  }

  async #members(): Promise<readonly GroupMember[]> {
    const { group } = this.#init
    const { data } = group.message(GROUP_MEMBERS_ADDRESS, 'describe()')
    const { output } = await group.client.call(SPARE, GROUP_MEMBERS_ADDRESS, data)
    return decodeClosedGroup(String(decodeAbi(['string'], output)[0]))!.members
  }

  /** A cheating leader may drop one. All of these calls can be repeated. */
  async #send(
    by: readonly AccountName[],
    signature: string,
    ...values: readonly string[]
  ): Promise<void> {
    const { group, network } = this.#init
    const message = group.message(GROUP_MEMBERS_ADDRESS, signature, ...values)
    await Promise.all(
      by.map(async (name) => {
        const send = () => group.client.send(network.account(name), message)
        await send().catch((error: unknown) => {
          if (!isOutcomeUnknown(error)) throw error
          return send()
        })
      }),
    )
    await network.agree(group.id)
  }
}
