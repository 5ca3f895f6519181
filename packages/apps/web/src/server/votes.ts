/**
 * Which calls of the agent an approval rule covers, and how its second person reads them. A vote can name a minter or an auditor,
 * freeze an account, change who votes, or give a member a new root key.
 * @module
 */
import { hash } from 'node:crypto'
import { type AllianceControl, RefusedError } from '@bcos-ts/alliance/internal'
import { bareHex, equalBytes, fromHex } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { decodeAbi, nativeAbi, selectorOf, signatureOf } from '@bcos-ts/protocol/internal/abi'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type { Vote } from '@bcos-ts/service/internal'

const SELECTOR_BYTES = 4

function gone(): never {
  throw new RefusedError('this item no longer waits; reload the page')
}

/** A control whose votes first pass `assertAllowed`. Declining needs no second person. */
export function withSecondPerson(
  control: AllianceControl,
  assertAllowed: (describe: () => Promise<Omit<Vote, 'knownActors'>>) => Promise<void>,
): AllianceControl {
  const allow = (
    content: unknown,
    describe: () => Promise<string> | string,
    isRepeatable = false,
  ) =>
    assertAllowed(async () => ({
      digest: hash('sha256', JSON.stringify(content)),
      text: await describe(),
      isRepeatable,
    }))
  const guarded: Partial<AllianceControl> = {
    decide: async (input) => {
      const describe = async () =>
        ((await control.inbox()).items.find(({ id }) => id === input.id) ?? gone()).text
      if (input.isApproved) await allow(['decide', input.id], describe, Boolean(input.words))
      return control.decide(input)
    },
    vote: async (input) => {
      const describe = () => requestText(control, input.request)
      if (input.isFor) await allow(['vote', input.request], describe, true)
      return control.vote(input)
    },
    // Only the agent knows whether a call is a vote of the member. Its signature leaves the server after the approval.
    signVote: async (input) => {
      const [signed, { group, to, data }] = [await control.signVote(input), input]
      if (signed.raw !== undefined)
        await allow(
          ['signVote', group, to, data],
          () => `call ${callText(to, data)} in group ${group}`,
        )
      return signed
    },
    changeRole: async (input) => {
      const { member, role, groups, isWriter, isWitness } = input
      const marks = `${isWriter ? ', as a writer' : ''}${isWitness ? ', as a witness' : ''}`
      await allow(
        ['changeRole', input],
        () => `give ${member} the role ${role} in ${groups.join(', ')}${marks}`,
      )
      return control.changeRole(input)
    },
    // Proposing a group needs a second person too, because the new group has no approval rule yet.
    proposeGroup: async (input) => {
      await allow(['proposeGroup', input], () => `propose the group ${JSON.stringify(input)}`)
      return control.proposeGroup(input)
    },
    answer: async (input) => {
      if (input.isYes)
        await allow(['answer', input], () => `take part in ${input.groups.join(', ')}`)
      return control.answer(input)
    },
    register: async (input) => {
      const [[account = ''], [group] = []] = [input.accounts, input.groups]
      const power = await powerOfKey(control, bareHex(account), group)
      if (power !== undefined)
        await allow(['register', input], () => `let ${account} write in group ${group}; ${power}`)
      return control.register(input)
    },
    revoke: async (input) => {
      await allow(['revoke', input], () => `revoke the node ${input.node}`)
      return control.revoke(input)
    },
  }
  return forwarding(control, guarded)
}

async function requestText(control: AllianceControl, request: string): Promise<string> {
  const { name, endpoint, isNewKey, isObserver } =
    (await control.view()).requests.find(({ id }) => id === request) ?? gone()
  const admission = `admit ${name} ${isObserver === true ? 'without' : 'with'} a vote`
  return `${isNewKey === true ? `give ${name} a new root key` : admission}; its node is at ${endpoint}`
}

/**
 * Says why registering this key would give it power of the member; `undefined` if it would not, as for a new key. Throws `ALLIANCE_REFUSED`
 * for a former account of the member, whose key may be stolen.
 */
async function powerOfKey(
  control: AllianceControl,
  account: string,
  group: number | undefined,
): Promise<string | undefined> {
  const { organisations, groups } = await control.directory()
  const known =
    organisations
      .find(({ isSelf }) => isSelf)
      ?.accounts.filter(({ address }) => address === `0x${account}`) ?? []
  if (known.length === 0) return undefined
  const rights = (await control.accounts()).filter((one) => one.account === account)
  const name = groups.find(({ number }) => number === group)?.name
  const isInherited = rights.some((one) => one.group === name && one.right === 'none')
  if (!isInherited && known.some((one) => one.group === group)) return undefined
  const label = known.find((one) => one.label !== undefined)?.label
  if (label === undefined) return isInherited ? 'a former root key has registered it' : undefined
  if (rights.some(({ right }) => right !== 'none')) return `it acts for the member as ${label}`
  throw new RefusedError(
    `this key was the account ${label} of the member, and may be stolen; only "bcos-ts account register" lets it write`,
  )
}

function callText(to: string, data: string): string {
  const bytes = fromHex(data)
  const called = nativeAbi(to)?.find(
    (item) =>
      item.type === 'function' &&
      [standardSuite, guomiSuite].some((suite) =>
        equalBytes(selectorOf(signatureOf(item), suite), bytes.subarray(0, SELECTOR_BYTES)),
      ),
  )
  if (called === undefined) return `${to} with ${data}`
  const values = decodeAbi(called.inputs ?? [], bytes.subarray(SELECTOR_BYTES))
  return `${called.name}(${values.map((one) => JSON.stringify(String(one))).join(', ')})`
}
