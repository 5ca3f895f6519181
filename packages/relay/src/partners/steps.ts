/**
 * Transactions that take effect once, however often their command is interrupted and repeated.
 *
 * Invariants:
 * - A transaction is in the file of the partner, and that file is in the backups, before the transaction is sent.
 * - The file can be newer than a restored chain, so a committed step counts only while the chain has its receipt.
 * @module
 */
import { EMPTY_BYTES, to0x } from '@bcos-ts/common'
import { isNeverCommitted, type TransactionReceipt } from '@bcos-ts/sdk'
import { type DoneStep, doneStepOf, type TakeStep } from '../end-steps.ts'
import type { Partner } from './partner.ts'

/**
 * `contentOf` runs only if a transaction must be signed, which includes one that the chain has lost. Throws the errors of
 * `Client.send`, and `RECOVERY_KEY_NOT_BACKED_UP`.
 */
export async function once(
  partner: Partner,
  ...[step, contentOf]: Parameters<TakeStep>
): Promise<DoneStep> {
  const committed = await committedStep(partner, step)
  if (committed !== undefined) return committed
  const known = partner.state.steps[step]
  const { client, account } = await partner.here()
  const send = async (submit: () => Promise<TransactionReceipt>): Promise<TransactionReceipt> => {
    await partner.member.backUp()
    return submit()
  }
  let receipt: TransactionReceipt | undefined
  if (known !== undefined && 'raw' in known) {
    // A pool that has dropped a transaction refuses the same bytes. The replacement has the same nonce.
    receipt = await send(() => client.replace(account, known.raw)).catch(unlessNever)
  } else if (known !== undefined && !(await isLost(partner, step))) {
    return once(partner, step, contentOf)
  }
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

/** Whether the file says that a block has the step. */
export function wasCommitted({ state }: Partner, step: string): boolean {
  return 'hash' in (state.steps[step] ?? {})
}

/** The step as the node has it now. Anybody can send a lost transaction again, which can give it another address or number. */
export async function committedStep(partner: Partner, step: string): Promise<DoneStep | undefined> {
  const known = partner.state.steps[step]
  if (known === undefined || !('hash' in known)) return undefined
  const receipt = await (await partner.here()).client.getTransactionReceipt(known.hash)
  return receipt?.status === 0 ? doneStepOf(receipt) : undefined
}

/**
 * Whether the chain has lost a committed step. A node that is only behind lacks its receipt too. So an empty transaction is sent
 * first: a node that shows its receipt has all earlier blocks.
 */
export async function isLost(partner: Partner, step: string): Promise<boolean> {
  if (!wasCommitted(partner, step) || (await committedStep(partner, step))) return false
  const { client, account } = await partner.here()
  await client.transact(account, { to: account.address, data: EMPTY_BYTES })
  return (await committedStep(partner, step)) === undefined
}

export function forget(partner: Partner, step: string): Promise<void> {
  return partner.save({ steps: without(partner.state.steps, step) })
}

export function without<T>(
  entries: Readonly<Record<string, T>>,
  ...names: readonly string[]
): Record<string, T> {
  return Object.fromEntries(Object.entries(entries).filter(([name]) => !names.includes(name)))
}
