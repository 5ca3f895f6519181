import { to0x, toHex } from '@bcos-ts/common'
import type { Block, BlockHeader, BlockSignature, CryptoSuite } from '@bcos-ts/protocol'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import { quantity } from './format.ts'
import { minedTransactionView } from './transaction.ts'

/** Common members of blocks and headers. The number has different forms (protocol/json-rpc §11). */
function headerMembers(header: BlockHeader, hash: Uint8Array): JsonObject {
  return {
    dbHash: to0x(header.dbHash),
    extraData: header.extraData.map(to0x),
    gasLimit: quantity(header.gasLimit),
    gasUsed: quantity(header.gasUsed),
    hash: to0x(hash),
    logsBloom: to0x(header.logBloom),
    parentHash: to0x(header.parentHash),
    receiptsRoot: to0x(header.receiptsRoot),
    sealer: quantity(header.sealer),
    sealerList: header.sealerList,
    stateRoot: to0x(header.stateRoot),
    timestamp: quantity(header.timestamp),
    transactionsRoot: to0x(header.transactionsRoot),
  }
}

function signatureList(signatures: readonly BlockSignature[]): JsonValue {
  return signatures.map(({ index, signature }) => ({
    index: quantity(index),
    signature: to0x(signature),
  }))
}

/** A header, with `signatures` if given. Its number is a JSON integer. */
export function headerView(
  header: BlockHeader,
  hash: Uint8Array,
  signatures: readonly BlockSignature[] | undefined,
): JsonObject {
  return {
    ...headerMembers(header, hash),
    number: header.number,
    signatureList: signatures === undefined ? undefined : signatureList(signatures),
  }
}

/** A block with the hashes of its transactions. Its number is a quantity. */
export function blockView(header: BlockHeader, hash: Uint8Array, hashes: Uint8Array): JsonObject {
  const digits = toHex(hashes)
  return {
    ...headerMembers(header, hash),
    number: quantity(header.number),
    transactions: Array.from(
      { length: digits.length / 64 },
      (_, at) => `0x${digits.slice(64 * at, 64 * (at + 1))}`,
    ),
  }
}

/** A block with complete transactions and the signatures of the sealers. */
export function fullBlockView(block: Block, hash: Uint8Array, suite: CryptoSuite): JsonObject {
  const { header } = block
  const place = { blockNumber: header.number, blockHash: hash }
  return {
    ...headerMembers(header, hash),
    number: quantity(header.number),
    signatureList: signatureList(block.signatures),
    transactions: block.transactions.map((transaction, index) =>
      minedTransactionView({ transaction, index, ...place }, suite),
    ),
  }
}
