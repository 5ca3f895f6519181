/**
 * Sends the change of an auditor in the name of the asset's creator, and says why a sender is not taken for that.
 * @module
 */
import { isBcosError } from '@bcos-ts/common/internal'
import { replaceHiddenAuditor } from '@bcos-ts/privacy'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { GroupSignature, HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { accountOfSuccessor, type NativeContract, type NativeResult } from '@bcos-ts/sdk'
import { ConsoleStateError } from '../errors.ts'
import type { Session } from '../session.ts'
import { contract, readOnly } from './hidden-shared.ts'

const TWO_OF_THREE = 'this needs two of three'
const NEEDED = ['ownership', 'asset_creators'] as const

/** `undefined` if the contract lacks the function. */
async function addressFrom(
  reader: NativeContract,
  signature: string,
  ...values: readonly string[]
): Promise<string | undefined> {
  try {
    return String((await reader.read({ signature, values, outputs: ['address'] }))[0])
  } catch (error) {
    if (isBcosError(error)) return undefined
    throw error
  }
}

/** Throws `CONSOLE_STATE` in a group where a contract of `asset create` is the creator itself. */
async function assertCreatorsCount(session: Session, asset: string): Promise<void> {
  const known = await session.client.getExtensions()
  const missing = NEEDED.filter((name) => known[name]?.isOn !== true).join(' ')
  if (missing === '') return
  throw new ConsoleStateError(
    asset,
    `${TWO_OF_THREE}, and its creator is a contract. For an asset of "asset create", the issuer counts as creator once the group has the extension asset_creators. Update all nodes of the group. Then a bank runs: bcos-ts extension propose ${missing} -g ${session.groupId} --folder alliance`,
  )
}

/** A successor sends in the name of a retired creator only if its own transaction is not enough. */
export async function sendAuditorChange(
  session: Session,
  asset: string,
  change: Uint8Array,
): Promise<NativeResult> {
  const own = await contract(session)
  try {
    return await replaceHiddenAuditor(own, asset, change)
  } catch (error) {
    if (!isBcosError(error, 'SDK_TRANSACTION_FAILED') || !error.message.includes(TWO_OF_THREE))
      throw error
    const reader = await readOnly(session)
    const issuer = (await addressFrom(reader, HiddenSignature.assetOf, asset)) ?? ''
    const behind = await addressFrom(reader.at(issuer), 'issuer()')
    if (behind !== undefined) await assertCreatorsCount(session, asset)
    const [creator, signer] = [behind ?? issuer, await session.signer()]
    if (creator === `0x${own.account.address}`) throw error
    const successors = reader.at(SUCCESSORS_ADDRESS)
    const acting = (await addressFrom(successors, GroupSignature.actingAccount, creator)) ?? creator
    if (acting === `0x${signer.address}`) {
      const inherited = await contract(session, accountOfSuccessor(signer, creator))
      return replaceHiddenAuditor(inherited, asset, change)
    }
    if (behind !== undefined)
      session.say(`The account ${acting} issues ${asset}. Its member chooses it with loadAccount.`)
    throw error
  }
}
