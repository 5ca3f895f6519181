/**
 * Decrypts hidden payments. This thread has the auditor's key, and its policy forbids all connections: the page reads the chain for it.
 * @module
 */
import { equalBytes, fromHex, messageOf } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { openKeyFile } from '@bcos-ts/crypto/key-file'
import {
  auditedAmounts,
  auditHiddenAsset,
  HIDDEN_ASSET_EVENTS,
  type HiddenAssetReader,
  hiddenAssetVersion,
  type HiddenRecord,
  publicViewingKey,
  readHiddenPayment,
} from '@bcos-ts/privacy'
import { decodeEvent, type DecodedAbiValue } from '@bcos-ts/protocol/abi'
import type { FromWorker, HiddenAnswer, HiddenJob, HiddenQuestion } from './read-hidden.ts'

const post = (message: FromWorker): void => self.postMessage(message, {})
let onValues: ((values: readonly DecodedAbiValue[]) => void) | undefined

const contract: HiddenAssetReader = {
  read: (call) =>
    new Promise((resolve) => {
      onValues = resolve
      post({ call })
    }),
}

async function isAuditor(asset: string, viewingKey: Uint8Array): Promise<boolean> {
  const [, auditor] = await contract.read({
    signature: 'assetOf(string)',
    values: [asset],
    outputs: ['address', 'bytes', 'uint256'],
  })
  return equalBytes(fromHex(String(auditor)), publicViewingKey(viewingKey))
}

async function answer({
  key,
  password,
  suite: suiteName,
  question,
}: HiddenJob): Promise<HiddenAnswer> {
  const viewingKey = openKeyFile(key).open(password).secretKey
  if ('listed' in question)
    return { records: [], amounts: auditedAmounts(question.listed, viewingKey) }
  if ('asset' in question) {
    if (!(await isAuditor(question.asset, viewingKey))) return { records: [], isWrongKey: true }
    const { since } = await hiddenAssetVersion(contract, question.asset)
    const records = await auditHiddenAsset(contract, { ...question, viewingKey })
    return { records, ...(since > 0 && since >= question.fromBlock && { since }) }
  }
  const suite = suiteName === 'guomi' ? guomiSuite : standardSuite
  const { input, blockNumber } = question
  const direct = input && readHiddenPayment(input, { viewingKey, as: 'auditor', suite })
  if (direct === undefined) return ofLogs(question, viewingKey, suite)
  return {
    records: [{ ...direct, kind: 'payment', blockNumber }],
    isWrongKey: direct.amount === undefined,
  }
}

/** Payments of contracts are only in the records, which name the block and not the transaction. A log alone proves nothing. */
async function ofLogs(
  { logs, blockNumber }: Extract<HiddenQuestion, { blockNumber: number }>,
  viewingKey: Uint8Array,
  suite: typeof standardSuite,
): Promise<HiddenAnswer> {
  const logged = logs.map(
    (log) =>
      decodeEvent(HIDDEN_ASSET_EVENTS, log, suite)?.values.map(({ value }) => String(value)) ?? [],
  )
  const keys = new Set(logged.map((values) => JSON.stringify(values.slice(0, 4))))
  const records: HiddenRecord[] = []
  for (const asset of new Set(logged.flatMap((values) => values[2] ?? []))) {
    records.push(
      ...(await auditHiddenAsset(contract, {
        asset,
        viewingKey,
        fromBlock: blockNumber,
        toBlock: blockNumber,
      })),
    )
  }
  const own = records.filter(({ from, to, asset, memo }) =>
    keys.has(JSON.stringify([from, to, asset, memo])),
  )
  return {
    records: own,
    isWrongKey: own.some(({ amount }) => amount === undefined),
    isOfBlock: own.length > logs.length,
  }
}

self.addEventListener(
  'message',
  ({ data }: MessageEvent<HiddenJob | { values: readonly DecodedAbiValue[] }>) => {
    if ('values' in data) onValues?.(data.values)
    else
      answer(data).then(
        (found) => post({ found }),
        (error: unknown) => post({ problem: messageOf(error) }),
      )
  },
)
