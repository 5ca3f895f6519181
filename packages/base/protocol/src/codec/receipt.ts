import { toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { InvalidBlockError } from '../errors.ts'
import { ZERO_ADDRESS } from '../primitives.ts'
import type { LogEntry, Receipt } from '../receipt.ts'
import { DEFAULT_RULES, type VersionRules } from '../version.ts'
import { RlpWriter } from './rlp-writer.ts'
import type { RlpList } from './rlp.ts'

const own = new RlpWriter()
const NO_CONTRACT = new Uint8Array(20)
/** Index of the remaining account gas. Before 2.9 this is the index of the logs. */
const REMAIN_GAS = 6

/** RLP of a receipt (protocol/receipts §1). */
export function encodeReceipt(receipt: Receipt, rules: VersionRules = DEFAULT_RULES): Uint8Array {
  own.clear()
  writeReceipt(own, receipt, rules)
  return own.take()
}

/** Hash of the encoded receipt, the leaf in the receipts tree (protocol/receipts). */
export function hashReceipt(
  receipt: Receipt,
  suite: CryptoSuite,
  rules: VersionRules = DEFAULT_RULES,
): Uint8Array {
  own.clear()
  writeReceipt(own, receipt, rules)
  return own.lend((bytes) => suite.hash(bytes))
}

/** Adds the RLP of a receipt to a writer. */
export function writeReceipt(writer: RlpWriter, receipt: Receipt, rules: VersionRules): void {
  const list = writer.beginList()
  writer.bytes(receipt.stateRoot)
  writer.integer(receipt.gasUsed)
  if (receipt.contractAddress === ZERO_ADDRESS) writer.bytes(NO_CONTRACT)
  else writer.hex(receipt.contractAddress)
  writer.bytes(receipt.logBloom)
  writer.integer(receipt.status)
  writer.bytes(receipt.output)
  if (rules.receiptHasRemainGas) writer.integer(receipt.remainGas)
  const logs = writer.beginList()
  for (const log of receipt.logs) writeLog(writer, log)
  writer.endList(logs)
  writer.endList(list)
}

function writeLog(writer: RlpWriter, log: LogEntry): void {
  const list = writer.beginList()
  writer.hex(log.address)
  const topics = writer.beginList()
  for (const topic of log.topics) writer.bytes(topic)
  writer.endList(topics)
  writer.bytes(log.data)
  writer.endList(list)
}

/** Decodes the forms of all versions. Throws `PROTOCOL_INVALID_RLP` or `PROTOCOL_INVALID_BLOCK`. */
export function decodeReceipt(list: RlpList): Receipt {
  const status = list.number(4)
  if (status > 0xffff_ffff) throw new InvalidBlockError('receipt', `status ${status}`)
  // Logs are a list and account gas is not, so the item identifies the form.
  const hasRemainGas = !list.isList(REMAIN_GAS)
  const logs = list.list(hasRemainGas ? REMAIN_GAS + 1 : REMAIN_GAS)
  return {
    stateRoot: list.fixed(0, 32),
    gasUsed: list.bigint(1),
    contractAddress: toHex(list.fixed(2, 20)),
    logBloom: list.fixed(3, 256),
    status,
    output: list.bytes(5),
    remainGas: hasRemainGas ? list.bigint(REMAIN_GAS) : 0n,
    logs: logs.items.map((_, i) => decodeLog(logs.list(i))),
  }
}

function decodeLog(list: RlpList): LogEntry {
  const topics = list.list(1)
  return {
    address: toHex(list.fixed(0, 20)),
    topics: topics.items.map((_, i) => topics.fixed(i, 32)),
    data: list.bytes(2),
  }
}
