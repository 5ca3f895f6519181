/**
 * Changes one field of a PBFT packet in its bytes, without our encoders. They would repair or refuse what a malicious
 * sealer can send.
 * @module
 */
import { bytesToBigInt, concatBytes } from '@bcos-ts/common'
import {
  decodeList,
  decodeSequence,
  encodeBytes,
  encodeInteger,
  encodeList,
  type RlpList,
} from '@bcos-ts/protocol/internal'
import { Prng } from '@bcos-ts/testing/simulator'

/** A decoder that cuts or rounds a number loses one of these. */
const STEPS = [1n, 2n ** 8n, 2n ** 16n, 2n ** 32n, 2n ** 32n, 2n ** 53n] as const
const NUMBER_BYTES_MAX = 8
const PACKET_IDS = [0, 1, 2, 3, 32, 33] as const
const PADDING_BYTES = 300

/** The items of the envelope and of the body, each still encoded. */
interface Items {
  readonly envelope: readonly Uint8Array[]
  readonly body: readonly Uint8Array[]
}

const rawItems = (list: RlpList): Uint8Array[] => list.items.map((_, i) => list.raw(i))
const unwrap = (bytes: Uint8Array): RlpList => decodeSequence(decodeList(bytes).bytes(0))
const wrap = (items: readonly Uint8Array[]): Uint8Array =>
  encodeList([encodeBytes(concatBytes(...items))])

function itemsOf(payload: Uint8Array): Items {
  const envelope = unwrap(payload)
  return { envelope: rawItems(envelope), body: rawItems(unwrap(envelope.bytes(2))) }
}

/**
 * The packet with another kind, with one changed field, or with a further one. The seed decides the change, so the
 * messages of a quorum can get the same one. `other` is a further packet, whose fields may replace those of this one.
 */
export function altered(payload: Uint8Array, seed: number, other: Uint8Array): Uint8Array {
  const prng = new Prng(seed)
  const { envelope, body } = itemsOf(payload)
  if (prng.chance(0.15)) return wrap(envelope.with(0, encodeInteger(prng.pick(PACKET_IDS))))
  const changed = alteredBody(body, itemsOf(other).body, prng)
  return wrap(envelope.with(2, encodeBytes(wrap(changed))))
}

function alteredBody(
  body: readonly Uint8Array[],
  other: readonly Uint8Array[],
  prng: Prng,
): readonly Uint8Array[] {
  const from = prng.below(body.length)
  if (prng.chance(0.1)) return [...body, encodeBytes(new Uint8Array(PADDING_BYTES))]
  if (prng.chance(0.2)) return body.with(from, other[from] ?? body[from]!)
  // Numbers say where and when a message holds, so they are changed most often.
  const numbers = [...body.keys()].filter((at) => body[at]!.length <= NUMBER_BYTES_MAX)
  const at = prng.chance(0.7) ? (numbers[prng.below(numbers.length)] ?? from) : from
  return body.with(at, alteredItem(body[at]!, prng))
}

function alteredItem(raw: Uint8Array, prng: Prng): Uint8Array {
  const item = decodeSequence(raw)
  if (item.isList(0)) {
    const items = rawItems(item.list(0))
    const at = prng.below(items.length)
    if (items.length === 0) return raw
    if (prng.chance(0.3)) return encodeList(items.with(at, items[prng.below(items.length)]!))
    return encodeList(items.with(at, alteredItem(items[at]!, prng)))
  }
  const bytes = item.bytes(0)
  if (bytes.length <= NUMBER_BYTES_MAX)
    return encodeInteger(bytesToBigInt(bytes) + prng.pick(STEPS))
  const at = prng.below(bytes.length)
  return encodeBytes(bytes.with(at, bytes[at]! ^ (1 << prng.below(8))))
}
