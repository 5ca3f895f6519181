/**
 * Help for all errors of a node and its clients, collected from the packages.
 * @module
 */
import {
  assert,
  commonErrorGuide,
  type ErrorGuide,
  type NumberedGuide,
} from '@bcos-ts/common/internal'
import { threadErrorGuide } from '@bcos-ts/common/internal/threads'
import { consensusErrorGuide } from '@bcos-ts/consensus/internal'
import { cryptoErrorGuide } from '@bcos-ts/crypto/internal'
import { evmErrorGuide } from '@bcos-ts/evm-adapter'
import { executorErrorGuide } from '@bcos-ts/executor/internal'
import { indexErrorGuide } from '@bcos-ts/indexer/internal'
import { ledgerErrorGuide } from '@bcos-ts/ledger/internal'
import { networkErrorGuide } from '@bcos-ts/network/internal'
import { precompiledErrorGuide } from '@bcos-ts/precompiled/internal'
import { privacyErrorGuide } from '@bcos-ts/privacy/internal'
import { GroupCode, ResultCode, statusMessage, TransactionStatus } from '@bcos-ts/protocol/internal'
import { AmopResult, EventCode } from '@bcos-ts/protocol/internal/channel'
import {
  groupCodeGuide,
  nativeCodeGuide,
  protocolErrorGuide,
  statusGuide,
} from '@bcos-ts/protocol/internal/guides'
import {
  amopResultGuide,
  eventCodeGuide,
  otherAmopResults,
  rpcErrorGuide,
  rpcErrorNumber,
  rpcServerErrorGuide,
} from '@bcos-ts/rpc/internal'
import { storageErrorGuide } from '@bcos-ts/storage-crud/internal'
import { nodeErrorGuide } from './error-guide.ts'

/** Help for one error. */
export interface ErrorHelp extends ErrorGuide {
  /** The code of the error, such as `CONFIG_SYNTAX`. Numeric codes have a name with a prefix, such as `STATUS_OUT_OF_GAS`. */
  readonly code: string
  readonly area: string
  readonly number?: number
  /** Another name, such as the `statusMsg` of a receipt. */
  readonly alias?: string
}

/** Converts a table of error codes. */
export function helpOf(area: string, guides: Readonly<Record<string, ErrorGuide>>): ErrorHelp[] {
  return Object.entries(guides).map(([code, { cause, evidence, remedy }]) => {
    return { code, area, cause, evidence, remedy }
  })
}

interface NumberedArea {
  readonly area: string
  readonly prefix: string
  readonly aliasOf?: (number: number) => string
}

/** Converts a table of named numbers. */
function numbered(
  { area, prefix, aliasOf }: NumberedArea,
  numbers: Readonly<Record<string, number>>,
  guides: Readonly<Record<string, ErrorGuide>>,
): ErrorHelp[] {
  return Object.entries(guides).map(([name, { cause, evidence, remedy }]) => {
    const words = name.replaceAll(/[A-Z]/g, (letter) => `_${letter}`).toUpperCase()
    const number = numbers[name]
    assert(number !== undefined, `${name} has a number`)
    const help = { code: `${prefix}_${words}`, area, number, cause, evidence, remedy }
    return aliasOf === undefined ? help : Object.assign(help, { alias: aliasOf(number) })
  })
}

const AMOP = { area: 'Answers of AMOP', prefix: 'AMOP' }

/** Help for all errors of a node, without those of the SDK and of the command line. */
export const nodeErrorHelp: readonly ErrorHelp[] = [
  ...helpOf('Configuration and start of a node', { ...nodeErrorGuide, ...threadErrorGuide }),
  ...helpOf('The chain on disk', { ...storageErrorGuide, ...ledgerErrorGuide }),
  ...helpOf('Consensus and execution', {
    ...consensusErrorGuide,
    ...executorErrorGuide,
    ...evmErrorGuide,
    ...precompiledErrorGuide,
  }),
  ...helpOf('The index', indexErrorGuide),
  ...helpOf('Network', networkErrorGuide),
  ...helpOf('Servers for clients', rpcServerErrorGuide),
  ...helpOf('Encodings', { ...commonErrorGuide, ...protocolErrorGuide }),
  ...helpOf('Keys and certificates', cryptoErrorGuide),
  ...helpOf('Privacy', privacyErrorGuide),
  ...jsonRpcHelp(),
  ...numbered(
    { area: 'Status of a transaction', prefix: 'STATUS', aliasOf: statusMessage },
    TransactionStatus,
    statusGuide,
  ),
  ...numbered(
    { area: 'Answers of native contracts', prefix: 'NATIVE' },
    ResultCode,
    nativeCodeGuide,
  ),
  ...numbered({ area: 'Answers of group management', prefix: 'GROUP' }, GroupCode, groupCodeGuide),
  ...numbered(AMOP, AmopResult, amopResultGuide),
  ...numbered(AMOP, numbersOf(otherAmopResults), otherAmopResults),
  ...numbered({ area: 'Answers to event filters', prefix: 'EVENT' }, EventCode, eventCodeGuide),
]

function jsonRpcHelp(): ErrorHelp[] {
  return keysOf(rpcErrorGuide).map((code) => {
    const { cause, evidence, remedy } = rpcErrorGuide[code]
    const number = rpcErrorNumber(code)
    return { code, area: 'Errors of JSON-RPC', number, cause, evidence, remedy }
  })
}

function keysOf<TKey extends string>(table: Readonly<Record<TKey, unknown>>): readonly TKey[] {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a literal table has no other keys
  return Object.keys(table) as TKey[]
}

function numbersOf(guides: Readonly<Record<string, NumberedGuide>>): Record<string, number> {
  return Object.fromEntries(Object.entries(guides).map(([name, { number }]) => [name, number]))
}
