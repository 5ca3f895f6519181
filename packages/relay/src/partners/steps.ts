/**
 * Transactions that take effect once, however often their command is interrupted and repeated.
 *
 * Invariant: a transaction is in the file of the partner, and that file is in the backups, before the transaction is sent.
 * @module
 */
import { bareHex, bytesToBigInt, concatBytes, to0x } from '@bcos-ts/common'
import { type AbiItem, type AbiValue, encodeAbi, encodeCall } from '@bcos-ts/protocol/abi'
import { isNeverCommitted, type OutgoingTransaction, type TransactionReceipt } from '@bcos-ts/sdk'
import { compiledContract } from '../artifacts.ts'
import type { RelayChain } from '../chain-port.ts'
import { functionOf } from '../target-port.ts'
import type { DoneStep, Partner } from './partner.ts'

const WORD = 32

/** `contentOf` runs only if a transaction must be signed. Throws the errors of `Client.send`, and `RECOVERY_KEY_NOT_BACKED_UP`. */
export async function once(
  partner: Partner,
  step: string,
  contentOf: () => OutgoingTransaction | Promise<OutgoingTransaction>,
): Promise<DoneStep> {
  const known = partner.state.steps[step]
  if (known !== undefined && 'hash' in known) return known
  const { client, account } = await partner.here()
  const send = async (submit: () => Promise<TransactionReceipt>): Promise<TransactionReceipt> => {
    await partner.member.backUp()
    return submit()
  }
  // A pool that has dropped a transaction refuses the same bytes. The replacement has the same nonce.
  let receipt = known && (await send(() => client.replace(account, known.raw)).catch(unlessNever))
  if (receipt === undefined) {
    const raw = to0x((await client.sign(account, await contentOf())).raw)
    await partner.save({ steps: { ...partner.state.steps, [step]: { raw } } })
    receipt = await send(() => client.transactRaw(raw))
  }
  if (receipt.status !== 0) await forget(partner, step)
  const done = doneStepOf(await client.requireSuccess(receipt))
  await partner.save({ steps: { ...partner.state.steps, [step]: done } })
  return done
}

function unlessNever(error: unknown): undefined {
  if (isNeverCommitted(error) && error.details.never !== 'replaced') return undefined
  throw error
}

export function forget(partner: Partner, step: string): Promise<void> {
  const others = Object.entries(partner.state.steps).filter(([name]) => name !== step)
  return partner.save({ steps: Object.fromEntries(others) })
}

export function doneStepOf(receipt: TransactionReceipt): DoneStep {
  const address = bareHex(receipt.contractAddress)
  const isCreation = /[^0]/.test(address)
  return {
    hash: receipt.transactionHash,
    block: receipt.blockNumber,
    address,
    result: isCreation ? 0 : Number(bytesToBigInt(receipt.output.subarray(0, WORD))),
  }
}

/** The transaction that deploys a contract of this package. */
export async function creationOf(
  { account }: Pick<RelayChain, 'account'>,
  name: string,
  args: readonly AbiValue[] = [],
): Promise<OutgoingTransaction> {
  const { abi, code } = await compiledContract(name, account.suite.name)
  const types = abi.find(({ type }) => type === 'constructor')?.inputs?.map(({ type }) => type)
  return { data: concatBytes(code, encodeAbi(types ?? [], args)) }
}

/** The transaction that calls a function. */
export function callOf(
  { account }: Pick<RelayChain, 'account'>,
  contract: { readonly address: string; readonly abi: readonly AbiItem[] },
  name: string,
  args: readonly AbiValue[],
): OutgoingTransaction {
  return {
    to: contract.address,
    data: encodeCall(functionOf(contract.abi, name), args, account.suite),
  }
}
