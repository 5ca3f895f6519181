/**
 * Sends transactions exactly once, however often their command is interrupted and repeated.
 * Before a transaction is sent, it is saved in the partner's file, and that file is backed up. The file can be newer
 * than a chain that was restored from a backup. So a step that is recorded as committed counts only while the chain has
 * its receipt.
 * @module
 */
import { EMPTY_BYTES, to0x } from '@bcos-ts/common/internal'
import { isNeverCommitted, type TransactionReceipt } from '@bcos-ts/sdk'
import { type DoneStep, doneStepOf, type TakeStep } from '../end-steps.ts'
import type { Partner } from './partner.ts'

/**
 * Sends the transaction of `step` exactly once, and returns its outcome, even if an earlier run has already committed
 * it. `contentOf` is called only when a new transaction must be signed, which includes replacing one that the chain has
 * lost. Throws if sending fails, or if the partner's file cannot be backed up first.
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
    // An earlier run has signed this transaction, but its outcome is unknown. Send a re-signed copy, because a pool that has
    // dropped a transaction refuses the same bytes. The copy has the same nonce, so at most one of the two takes effect.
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

/** Whether the partner's file records `step` as committed. This does not ask the chain. */
export function wasCommitted({ state }: Partner, step: string): boolean {
  return 'hash' in (state.steps[step] ?? {})
}

/**
 * Reads from the node the outcome of a transaction that the partner's file records as committed, or returns `undefined`
 * if the node lacks it. The outcome in the file may be stale: after the chain has lost a transaction, anybody can
 * resend it, and it may then yield another address or number.
 */
export async function committedStep(partner: Partner, step: string): Promise<DoneStep | undefined> {
  const known = partner.state.steps[step]
  if (known === undefined || !('hash' in known)) return undefined
  const receipt = await (await partner.here()).client.getTransactionReceipt(known.hash)
  return receipt?.status === 0 ? doneStepOf(receipt) : undefined
}

/**
 * Whether the chain has lost a transaction that the partner's file records as committed. A node that is only lagging
 * lacks the receipt too. So this first sends an empty transaction: once the node has committed that, it has all earlier
 * blocks.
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
