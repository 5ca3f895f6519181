/**
 * Sends the transactions of the steps with keys, once each, and says what has become of them.
 * @module
 */
import { bytesToText, isBcosError, sleep } from '@bcos-ts/common/internal'
import type { SigningAccount, TransactionReceipt } from '@bcos-ts/sdk'
import type { Books } from './books.ts'
import type { Clients } from './clients.ts'
import type { Message } from './group.ts'
import type { Network, NetworkInit } from './network.ts'
import type { Time } from './time.ts'

const PAUSE_MS = 5000

export interface KeyParts extends Pick<NetworkInit, 'features' | 'time' | 'report'> {
  readonly books: Books
  readonly clients: Clients
  readonly network: Network
}

export interface Outcome {
  /** It is in a block with status 0, and its result is no error code. */
  readonly isDone: boolean
  readonly receipt?: TransactionReceipt
  /** For the details of a finding. */
  readonly text: string
}

async function outcomeOf(time: Time, send: () => Promise<TransactionReceipt>): Promise<Outcome> {
  try {
    const receipt = await send()
    const { status, output } = receipt
    const isError = output.length === 32 && output[0] === 0xff
    const code = new DataView(output.slice(-4).buffer)
    const text = isError ? code.getInt32(0) : bytesToText(output).replaceAll(/[^ -~]+/g, ' ')
    return { isDone: status === 0 && !isError, receipt, text: `status ${status}: ${text}` }
  } catch (error) {
    const isRefusal =
      isBcosError(error, 'SDK_TRANSACTION_REFUSED') || isBcosError(error, 'SDK_RPC_ERROR')
    if (!isRefusal) throw error
    if (!error.message.includes('SenderPaused')) return { isDone: false, text: error.message }
    // Another step of this member has needed too much work.
    await sleep(time, PAUSE_MS)
    return outcomeOf(time, send)
  }
}

export async function sendBySdk(
  { books, time }: KeyParts,
  account: SigningAccount,
  message: Message,
  isReplaced = false,
): Promise<Outcome> {
  const paying: SigningAccount = {
    ...account,
    sign: (fields) => account.sign({ ...fields, value: message.value }),
  }
  const { client } = books.group
  if (!isReplaced) return outcomeOf(time, () => client.transact(paying, message))
  // The first transaction never reaches a node.
  const { raw } = await client.sign(paying, message)
  return outcomeOf(time, () => client.replace(account, raw))
}

/** With `authority`, the transaction carries an authorization of that key for the code of the puppet. */
export async function sendByWallet(
  { books: { group }, clients, time }: KeyParts,
  key: string,
  message: Message,
  authority?: string,
): Promise<Outcome> {
  const delegate = authority === undefined ? undefined : group.address('puppet')
  const raw = await clients.signByWallet(group, key, message, { delegate, authority })
  return outcomeOf(time, async () =>
    group.client.waitForReceipt(String(await group.ethereum('eth_sendRawTransaction', raw))),
  )
}

/** The same call by several accounts. It is done when one of them has completed the vote. */
export async function sendVotes(
  parts: KeyParts,
  voters: readonly SigningAccount[],
  message: Message,
): Promise<Outcome> {
  const all = await Promise.all(voters.map((one) => sendBySdk(parts, one, message)))
  return { isDone: all.some(({ isDone }) => isDone), text: all.map(({ text }) => text).join('; ') }
}
