/**
 * Sends tokens to a partner. A transfer stays in the partner's file until its outcome has been reported to the user.
 * Until then, repeating the same command resumes that transfer instead of making a second one.
 * @module
 */
import { bytesToBigInt, isBcosError } from '@bcos-ts/common'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { UsageError } from '@bcos-ts/shell/internal'
import { compiledContract } from '../artifacts.ts'
import { ChainPort, type RelayChain } from '../chain-port.ts'
import { callOf, type DoneStep } from '../end-steps.ts'
import { PartnerDiffersError, TransferReturnedError } from '../errors.ts'
import { outcomeOf, surplusOf } from '../reconcile.ts'
import { requireWorking } from './health.ts'
import { type Partner, type PartnerState, type WaitOptions, waitFor } from './partner.ts'
import { requireReceiver } from './receivers.ts'
import { forget, once, wasCommitted } from './steps.ts'
import { amountOf, contractsNamed, requireToken, suppliesOf, tokenAt } from './tokens.ts'

const WORD = 32
const STEP = 'transfer '
const NO_DEADLINE = 0

export interface Transfer {
  readonly token: string
  readonly amount: bigint
  /** The receiving account on the partner's chain. @default that of the partner */
  readonly to?: string | undefined
  /** Allows a receiver that the partner's closed group has not registered. */
  readonly mayBeUnregistered?: boolean | undefined
}

/** The state of a transfer that is delivered or still in flight. A refunded transfer throws an error instead. */
export interface TransferReport {
  /** False while the transfer is still in flight. */
  readonly isDelivered: boolean
  /** Whether this command resumed a transfer that an earlier command had begun. */
  readonly isContinued: boolean
  /** The name of the message that carries the transfer, such as `bank/0/17`. */
  readonly message: string
}

/**
 * Sends tokens to the partner, and waits for the answer of its chain. Calls `report` before it removes a delivered
 * transfer from the partner's file, so that an interruption cannot hide a delivery from the user. Throws
 * `RELAY_TRANSFER_RETURNED` if the partner's chain refuses the tokens, and `RELAY_PARTNER_STOPPED` if the channel does
 * not work.
 */
export async function sendTokens(
  partner: Partner,
  transfer: Transfer,
  waiting: WaitOptions,
  report: (outcome: TransferReport) => void,
): Promise<void> {
  const { invitation, channels } = partner.linked()
  const { token, amount, to = invitation.account } = transfer
  const address = await requireToken(partner, token)
  const here = await partner.here()
  const step = stepOf(partner, transfer)
  const isContinued = isOpen(partner, transfer)
  if (isContinued) await requireWorking(partner, ['unreachable', 'paused'])
  const sent = await once(partner, step, async () => {
    await requireWorking(partner)
    if (wasCommitted(partner, step)) {
      // The transfer was committed once, but our chain has lost it. It cannot have reached the partner: the partner would
      // then have received more than we have sent, and `requireWorking` would have thrown.
      await forget(partner, step)
      throw new UsageError(
        `${amount} ${token}`,
        'your chain has lost this transfer, and it has not arrived; the same command makes a new one',
      )
    }
    if ((await contractsNamed(partner, token))?.there === undefined)
      throw new PartnerDiffersError(
        partner.name,
        `the two contracts of ${token} are no longer connected, so nothing was sent; repeat "bcos-ts relay token"`,
      )
    await requireBalance(here, address, transfer)
    await requireReceiver(
      partner,
      to,
      to === invitation.account || transfer.mayBeUnregistered === true,
    )
    const { abi } = await compiledContract('BridgedToken')
    return callOf(here, { address, abi }, 'transferAcross', [to, amount, NO_DEADLINE])
  })
  const port = new ChainPort(here)
  const message = `${here.name}/${channels[0]}/${sent.result}`
  const isAnswered = await waitFor(waiting, `the answer to message ${message}`, async () => {
    if ((await port.progress(channels[0])).answered <= sent.result) return undefined
    return (await port.messenger.call('isUnsettled', channels[0], sent.result))[0]
      ? undefined
      : true
  })
  if (isAnswered === undefined) return report({ isDelivered: false, isContinued, message })
  const isDelivered = !(await hasReturned(partner, { address, amount }, sent))
  if (isDelivered) report({ isDelivered, isContinued, message })
  await forget(partner, step)
  if (!isDelivered) throw new TransferReturnedError(partner.name, `${amount} ${token}`)
}

function stepOf({ state }: Partner, { token, amount, to = state.line?.account }: Transfer): string {
  return `${STEP}${amount} ${token} to 0x${to}`
}

/** Whether a transfer with this token, amount and receiver has begun, and no command has reported its outcome yet. */
export function isOpen(partner: Partner, transfer: Transfer): boolean {
  return stepOf(partner, transfer) in partner.state.steps
}

/**
 * Lists the token transfers to the partner that have begun, and whose outcome no command has shown to the user yet, as
 * texts such as `25 points to 0x…`.
 */
export function openTransfersOf({ state }: Partner): readonly string[] {
  return Object.keys(state.steps).flatMap((step) =>
    step.startsWith(STEP) ? step.slice(STEP.length) : [],
  )
}

/**
 * During a repair, determines what became of each token transfer whose outcome no command has shown yet. The outcomes
 * are final once the channel is closed and its messages are decided. Returns a sentence for each transfer, and the
 * partner's recorded steps without those transfers.
 */
export async function endOpenTransfers(
  partner: Partner,
): Promise<{ readonly outcomes: readonly string[] } & Pick<PartnerState, 'steps'>> {
  const here = await partner.here()
  const end = { port: new ChainPort(here), channel: partner.linked().channels[0] }
  const unsent = new RangeError('no block has it')
  const outcomes: string[] = []
  for (const name of openTransfersOf(partner)) {
    const sent = await once(partner, STEP + name, () => Promise.reject(unsent)).catch(
      (error: unknown) => {
        if (error !== unsent && !isBcosError(error, 'SDK_TRANSACTION_FAILED')) throw error
      },
    )
    if (!sent) {
      outcomes.push(
        `Your chain does not have the transfer of ${name}. It has arrived only if a line above says so.`,
      )
      continue
    }
    const { isHandled = false } = (await outcomeOf(end, sent.result)) ?? {}
    outcomes.push(`The transfer of ${name} has ${isHandled ? 'arrived' : 'returned'}.`)
  }
  const others = Object.entries(partner.state.steps).filter(([name]) => !name.startsWith(STEP))
  return { outcomes, steps: Object.fromEntries(others) }
}

/**
 * Burns tokens of this member that exist on both chains since one chain was restored from a backup. Repeating an
 * interrupted call does not burn twice. Throws `CLI_USAGE` if the amount exceeds that surplus or the member's balance.
 */
export async function burnSurplus(partner: Partner, { token, amount }: Transfer): Promise<void> {
  const [address, here] = [await requireToken(partner, token), await partner.here()]
  const step = `burn ${amount} ${token}`
  await once(partner, step, async () => {
    const supply = (await suppliesOf(partner)).supplies.find((one) => one.token === token)
    const surplus = supply === undefined ? 0n : surplusOf(supply)
    if (amount > surplus)
      throw new UsageError(`${amount} ${token}`, `the surplus is only ${surplus}`)
    await requireBalance(here, address, { token, amount })
    const { abi } = await compiledContract('BridgedToken')
    return callOf(here, { address, abi }, 'burn', [amount])
  })
  await forget(partner, step)
}

async function requireBalance(
  here: RelayChain,
  address: string,
  { token, amount }: Transfer,
): Promise<void> {
  const balance = await amountOf(await tokenAt(here, address), 'balanceOf', here.account.address)
  if (balance < amount) throw new UsageError(`${amount} ${token}`, `you have only ${balance}`)
}

/**
 * Whether a token transfer has failed and was refunded. Both chains must say so. The partner's node alone could invent
 * a failure in order to be paid twice. Our chain alone is not enough either, because there a refund looks the same as a
 * payment from the partner.
 */
async function hasReturned(
  partner: Partner,
  { address, amount }: { readonly address: string; readonly amount: bigint },
  sent: DoneStep,
): Promise<boolean> {
  const hasFailed = async (): Promise<boolean> => {
    const [, remote] = partner.linked().channels
    const [, answer] = await new ChainPort(await partner.there()).answerTo(remote, sent.result)
    return bytesToBigInt(answer.subarray(0, WORD)) !== 0n
  }
  // Ask the partner's node first whether the transfer failed, because searching our chain for the refund is slow on a busy
  // chain. If that node is unreachable, search anyway: if our chain has no refund, the transfer was delivered.
  if (!(await hasFailed().catch(() => true))) return false
  const here = await partner.here()
  const args = { from: `0x${ZERO_ADDRESS}`, to: `0x${here.account.address}` }
  const credits = await (
    await tokenAt(here, address)
  ).pastEvents('Transfer(address,address,uint256)', { from: sent.block, args })
  return credits.some((credit) => credit.args['value'] === amount) && hasFailed()
}
