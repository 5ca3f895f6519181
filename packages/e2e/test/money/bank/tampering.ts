/**
 * A cheating client changes one argument of a call after its wallet has made the proof.
 * @module
 */
import { bareHex, fromHex, isHex } from '@bcos-ts/common/internal'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import type { BankRunParts } from './bank-run.ts'
import { type Group, type Message, programOf } from './group.ts'
import type { AccountName, Party } from './plan.ts'

const NOTE_BYTES = 8
/** The functions whose arguments include a proof. */
const PROVEN = /^(?:transfer|withdraw|offer|swap|replaceKey|replaceAuditor)\(/

/** Who sends a call, through which contract, and with which choice of a changed argument. */
export interface Sender {
  readonly by: AccountName
  readonly through?: Party | undefined
  readonly changes?: number | undefined
}

interface WalletCall {
  readonly signature: string
  readonly values: readonly AbiValue[]
  readonly value?: bigint
}

interface PreparedOrder {
  readonly message: Message & Pick<Sender, 'by'>
  readonly mustFail: boolean
  /** `meaning` is what the call means if it succeeds with its own arguments. */
  send(meaning: Parameters<Group['explain']>[2]): Promise<unknown>
}

/** The call of a wallet as an order like any other: a node may refuse it, and it may run later or never. */
export function prepareOrder(
  { books: { group }, clients, report }: BankRunParts,
  { by, through, changes }: Sender,
  to: string,
  call: WalletCall,
): PreparedOrder {
  const { signature, value = 0n } = call
  const { values, mustFail } = tamper(group, call, changes)
  const direct = { ...group.message(to, signature, ...values), value }
  const indirect =
    through && group.message(group.address(through), 'run(bytes)', programOf('call', direct))
  const message = { ...(indirect ?? direct), by }
  const apply = () =>
    report('rights', `${signature.split('(')[0]} succeeds with a changed argument`, `${changes}`)
  const send: PreparedOrder['send'] = (meaning) => {
    group.explain(direct.to, direct.data, mustFail ? { do: 'deal', apply } : meaning)
    return clients.order(group, by, message)
  }
  return { message, mustFail, send }
}

interface Tampered {
  readonly values: readonly AbiValue[]
  /** Only the owner reads the note of a balance, so no proof covers it. Every other change must fail the call. */
  readonly mustFail: boolean
}

/** `choice` selects the argument, and the bit in it. `undefined` and calls without a proof change nothing. */
function tamper(
  group: Group,
  { signature, values }: WalletCall,
  choice: number | undefined,
): Tampered {
  if (choice === undefined || !PROVEN.test(signature)) return { values, mustFail: false }
  const types = signature.slice(signature.indexOf('(') + 1, -1).split(',')
  const at = choice % values.length
  const value = values[at]!
  const isNote = value instanceof Uint8Array && value.length === NOTE_BYTES
  const other = changed(group, types[at]!, value, Math.floor(choice / values.length))
  return { values: values.with(at, other), mustFail: !isNote }
}

function changed(group: Group, type: string, value: AbiValue, bit: number): AbiValue {
  if (type === 'string') return value === 'bond' ? 'backed' : 'bond'
  if (type === 'address')
    return group.address(group.nameOf(bareHex(String(value))) === 'alice' ? 'bob' : 'alice')
  if (type === 'uint256') return BigInt(String(value)) + (bit % 2 === 0 ? 1n : -1n)
  const text = typeof value === 'string' && isHex(value) ? value : ''
  const bytes = value instanceof Uint8Array ? value : fromHex(text)
  // The link of a recovery is empty.
  if (bytes.length === 0) return new Uint8Array(32).fill(1)
  const at = (bit >> 3) % bytes.length
  return bytes.with(at, bytes[at]! ^ (1 << (bit % 8)))
}
