/**
 * Decrypts and proves hidden payments. This thread has the viewing key, and its policy forbids all connections: the page reads the chain for it.
 * @module
 */
import { BcosError, messageOf } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { openKeyFile } from '@bcos-ts/crypto/key-file'
import {
  auditedAmounts,
  earlierAuditorKeys,
  HIDDEN_ASSET_ADDRESS,
  HIDDEN_ASSET_EVENTS,
  type HiddenAssetContract,
  hiddenAssetVersion,
  type HiddenBacking,
  type HiddenEvent,
  readHiddenPayment,
  reportHiddenAsset,
} from '@bcos-ts/privacy/internal'
import { decodeEvent } from '@bcos-ts/protocol/abi'
import { needsKey } from './acts.ts'
import { perform } from './perform.ts'
import type {
  CallAnswer,
  FromWorker,
  HiddenAnswer,
  HiddenJob,
  HiddenQuestion,
  Services,
} from './read-hidden.ts'

const post = (message: FromWorker): void => self.postMessage(message, {})
let onAnswer: ((answer: CallAnswer) => void) | undefined

/** A service of the page for the contract at an address. */
function remote<TName extends keyof Services>(at: string, service: TName): Services[TName] {
  const ask = async (...args: readonly unknown[]): Promise<unknown> => {
    const given = await new Promise<CallAnswer>((resolve) => {
      onAnswer = resolve
      post({ at, service, args })
    })
    if ('value' in given) return given.value
    throw new BcosError(given.code, given.message, { details: {} })
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the page answers with the result of this service
  return ask as Services[TName]
}

function contractOf(address: string, at = HIDDEN_ASSET_ADDRESS): HiddenAssetContract<string> {
  return {
    account: { address },
    at: (other) => contractOf(address, other),
    read: remote(at, 'read'),
    write: remote(at, 'write'),
    whyNotCallable: remote(at, 'whyNotCallable'),
    hasCode: remote(at, 'hasCode'),
    transactionsIn: remote(at, 'transactionsIn'),
  }
}

const contract = contractOf('')

async function answer({
  key,
  password,
  suite: suiteName,
  question,
}: HiddenJob): Promise<HiddenAnswer> {
  const keyIn = (file: Uint8Array): Uint8Array => openKeyFile(file).open(password).secretKey
  if ('act' in question) {
    const deploy = (codeFor: (suite: string) => Uint8Array) =>
      remote('', 'deploy')(codeFor(suiteName))
    const viewingKey = needsKey(question.act) ? keyIn(key) : key
    return {
      records: [],
      done: await perform({ ...contractOf(question.owner), deploy }, question, viewingKey, keyIn),
    }
  }
  const viewingKey = keyIn(key)
  if ('listed' in question) {
    const earlier = await earlierAuditorKeys(
      contract,
      question.listed.map(({ asset }) => asset),
      viewingKey,
    )
    return { records: [], amounts: auditedAmounts(question.listed, viewingKey, earlier) }
  }
  if ('asset' in question) {
    const { asset, fromBlock } = question
    const { events, backing, hasSettlement, isAuditor } = await reportHiddenAsset(contract, {
      ...question,
      viewingKey,
    })
    const { since } = await hiddenAssetVersion(contract, asset)
    return {
      records: events,
      isWrongKey: !isAuditor,
      backings: hasSettlement ? [[asset, backing]] : [],
      ...(since > 0 && since >= fromBlock && { since }),
    }
  }
  const suite = suiteName === 'guomi' ? guomiSuite : standardSuite
  const { input, blockNumber } = question
  const direct = input && readHiddenPayment(input, { viewingKey, as: 'auditor', suite })
  // If the input gives no amount, the asset's records are read: they also know the earlier keys of the auditor.
  if (direct === undefined || (direct.amount === undefined && question.logs.length > 0))
    return ofLogs(question, viewingKey, suite)
  return {
    records: [{ ...direct, kind: 'payment', isMovement: true, blockNumber }],
    isWrongKey: direct.amount === undefined,
  }
}

/**
 * Finds a transaction's hidden payments by matching its logs with the asset's records. Payments of contracts are only in the records, which
 * name the block and not the transaction. A log alone proves nothing.
 */
async function ofLogs(
  { logs, blockNumber }: Extract<HiddenQuestion, { blockNumber: number }>,
  viewingKey: Uint8Array,
  suite: typeof standardSuite,
): Promise<HiddenAnswer> {
  const logged = logs.map((log) => {
    const values = decodeEvent(HIDDEN_ASSET_EVENTS, log, suite)?.values.map(({ value }) =>
      String(value),
    )
    return values ?? []
  })
  const keys = new Set(logged.map((values) => JSON.stringify(values.slice(0, 4))))
  const records: HiddenEvent[] = []
  const backings: [string, HiddenBacking | undefined][] = []
  for (const asset of new Set(logged.flatMap((values) => values[2] ?? []))) {
    const report = await reportHiddenAsset(contract, {
      asset,
      viewingKey,
      fromBlock: blockNumber,
      toBlock: blockNumber,
      hasOnlyMovements: true,
    })
    records.push(...report.events)
    if (report.hasSettlement) backings.push([asset, report.backing])
  }
  const own = records.filter(({ from, to, asset, memo }) =>
    keys.has(JSON.stringify([from, to, asset, memo])),
  )
  return {
    records: own,
    backings,
    isWrongKey: own.some(({ amount }) => amount === undefined),
    isOfBlock: own.length > logged.filter((values) => values.length > 0).length,
  }
}

self.addEventListener('message', ({ data }: MessageEvent<HiddenJob | CallAnswer>) => {
  if (!('question' in data)) onAnswer?.(data)
  else
    answer(data).then(
      (found) => post({ found }),
      (error: unknown) => post({ problem: messageOf(error) }),
    )
})
