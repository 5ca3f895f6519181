/**
 * Inputs of chance: good ones of the recordings with changes, and plain noise.
 * @module
 */
import { Buffer } from 'node:buffer'
import { readdirSync, readFileSync } from 'node:fs'
import { concatBytes, fromHex, fromUtf8, isBcosError, isHex, utf8 } from '@bcos-ts/common/internal'
import { encodeLockProof, type LockProof } from '@bcos-ts/consensus/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { decodeBlock, encodeReceipt } from '@bcos-ts/protocol'
import { Prng } from '@bcos-ts/testing/simulator'
import type { Parser } from './parsers.ts'

const RECORDED = [
  ...['crypto', 'protocol', 'network', 'consensus', 'ledger'].map((name) =>
    fileOf(name, 'vectors/'),
  ),
  ...['crypto', 'protocol', 'rpc'].map((name) => fileOf('fixtures', `${name}/vectors/`)),
]
const INPUT_BYTES_MAX = 65_536

type Inputs = readonly [Uint8Array, ...Uint8Array[]]
export type Corpus = Readonly<Record<Parser['kind'], Inputs>>

const INI = `[rpc]
    jsonrpc_listen_ip=127.0.0.1
    jsonrpc_listen_port=8545
[p2p]
    node.0=127.0.0.1:30300
[chain]
    id=1
[compatibility]
    supported_version=2.9.0
[group]
    id=1
    timestamp=1
[consensus]
    consensus_type=pbft
    max_trans_num=1000
[tx]
    gas_limit=300000000
[flow_control]
    limit_req=1000
`

/** What stands in the vectors of the packages. */
export function readCorpus(): Corpus {
  const bytes: Uint8Array[] = []
  const json: Uint8Array[] = []
  const pem: Uint8Array[] = []
  const collect = (value: unknown): void => {
    if (typeof value === 'string') {
      if (value.length > 2 * INPUT_BYTES_MAX) return
      if (value.length >= 16 && isHex(value.replace(/^0x/, ''))) bytes.push(fromHex(value))
      else if (/^\s*[[{]/.test(value)) json.push(utf8(value))
      else if (value.includes('-----BEGIN')) pem.push(utf8(value))
    } else if (typeof value === 'object' && value !== null) {
      for (const one of Object.values(value)) collect(one)
    }
  }
  for (const folder of RECORDED) {
    for (const file of readdirSync(folder).filter((one) => one.endsWith('.json'))) {
      collect(JSON.parse(readFileSync(new URL(file, folder), 'utf8')))
    }
  }
  json.push(
    utf8('{"jsonrpc":"2.0","method":"call","params":[1,{"from":"0x1","data":"0x"}],"id":1}'),
  )
  json.push(utf8('[{"type":"event","name":"a","inputs":[{"name":"b","type":"uint256[2][]"}]}]'))
  json.push(utf8('{"minimumSupport":1,"maximumSupport":3}'), utf8('["topic","_block_notify_1"]'))
  json.push(
    utf8(
      '{"filterID":"a","groupID":"1","fromBlock":"0","toBlock":"10","addresses":[],"topics":[]}',
    ),
  )
  bytes.push(...pem.map(bodyOf), ...innerInputs(bytes))
  return {
    bytes: [new Uint8Array(8), ...bytes],
    json: [utf8('[]'), ...json],
    ini: [utf8(INI), utf8('127.0.0.1:30300'), utf8('[::1]:1')],
    pem: [utf8('-----BEGIN CERTIFICATE-----\n'), ...pem],
  }
}

/** Bytes that mean something to many formats: lengths, ends, brackets, quotes. */
const EDGES: Uint8Array = concatBytes(
  Uint8Array.of(0, 1, 0x7f, 0x80, 0xb7, 0xb8, 0xbf, 0xc0, 0xf7, 0xf8, 0xff),
  utf8('[]{}",\\/:=-0\n'),
)

/** An input that is being changed, in place: making inputs must not cost more than reading them. */
class Draft {
  readonly #room = new Uint8Array(INPUT_BYTES_MAX)
  #length = 0

  begin(bytes: Uint8Array): void {
    this.#length = 0
    this.#insert(0, bytes)
  }

  bytes(): Uint8Array {
    return this.#room.slice(0, this.#length)
  }

  change(random: Prng, strangers: Inputs): void {
    const at = random.below(this.#length + 1)
    const count = Math.min(this.#length - at, 1 + random.below(random.chance(0.5) ? 4 : 300))
    switch (random.below(8)) {
      case 0:
        this.#room[at] = random.word() >>> 24
        break
      case 1:
        this.#room[at] = EDGES[random.below(EDGES.length)] ?? 0
        break
      case 2:
        // Many a byte is a length.
        this.#room[at] = (this.#room[at] ?? 0) + (random.chance(0.5) ? 1 : -1)
        break
      case 3:
        this.#remove(at, count)
        break
      case 4:
        this.#insert(at, random.bytes(random.below(40)))
        break
      case 5:
        this.#repeat(at, count, random.below(random.chance(0.02) ? 5000 : 10))
        break
      case 6: {
        const other = random.pick(strangers)
        this.#length = at
        this.#insert(at, other.subarray(random.below(other.length + 1)))
        break
      }
      default:
        this.#length = at
    }
  }

  #remove(at: number, count: number): void {
    this.#room.copyWithin(at, at + count, this.#length)
    this.#length -= count
  }

  #insert(at: number, bytes: Uint8Array): void {
    const piece = bytes.subarray(0, INPUT_BYTES_MAX - this.#length)
    this.#room.copyWithin(at + piece.length, at, this.#length)
    this.#room.set(piece, at)
    this.#length += piece.length
  }

  #repeat(at: number, count: number, times: number): void {
    const piece = this.#room.slice(at, at + count)
    const whole = new Uint8Array(Math.min(INPUT_BYTES_MAX, count * times))
    for (let to = 0; to < whole.length; to += count) {
      whole.set(piece.subarray(0, whole.length - to), to)
    }
    this.#insert(at, whole)
  }
}

/** What is inside PEM: certificates and keys. */
function bodyOf(pem: Uint8Array): Uint8Array {
  return Buffer.from(fromUtf8(pem).replaceAll(/-----[^-]*-----|\s/g, ''), 'base64')
}

/** What travels only inside other recordings. */
function innerInputs(bytes: readonly Uint8Array[]): readonly Uint8Array[] {
  const inner: Uint8Array[] = []
  for (const one of bytes) {
    try {
      const { block } = decodeBlock(one, standardSuite)
      inner.push(...block.receipts.map((receipt) => encodeReceipt(receipt)))
      if (inner.length > 0) inner.push(encodeLockProof(lockOf(one)))
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }
  return inner
}

function lockOf(block: Uint8Array): LockProof {
  const hash = 'ab'.repeat(32)
  const vote = { height: 1, view: 0, index: 0, timestamp: 1n, hash }
  const signature = new Uint8Array(65)
  const signs = [{ ...vote, signature, signature2: signature }]
  return { height: 1, view: 0, executedHash: hash, block, signs }
}

/** Those that a parser takes as they are: a change to one of them gets further than one to a stranger. */
export function goodInputs({ kind, read, samples }: Parser, corpus: Corpus): readonly Uint8Array[] {
  if (samples !== undefined) return samples
  return corpus[kind].filter((input) => {
    try {
      read(input)
      return true
    } catch (error) {
      if (isBcosError(error)) return false
      throw error
    }
  })
}

const draft = new Draft()

/** The input of one run: the same for the same seed. */
export function inputOf(seed: number, strangers: Inputs, good: readonly Uint8Array[]): Uint8Array {
  const random = new Prng(seed)
  if (random.chance(0.05)) return random.bytes(random.below(400))
  const isGood = random.chance(0.8)
  const chosen = isGood ? good[random.below(good.length)] : undefined
  draft.begin(chosen ?? random.pick(strangers))
  for (let changes = 1 + random.below(random.chance(0.5) ? 2 : 8); changes > 0; changes--) {
    draft.change(random, strangers)
  }
  return draft.bytes()
}
