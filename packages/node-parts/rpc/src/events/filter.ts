/**
 * Event filters: contracts, topics and blocks (protocol/pushes §3, §4). Pure functions.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import {
  type Address,
  GROUP_ID_MAX,
  type HashText,
  type LogPattern,
} from '@bcos-ts/protocol/internal'
import { isJsonObject, type JsonValue } from '@bcos-ts/protocol/internal/json'
import { RpcError } from '../errors.ts'
import { parseAddress, parseBlockNumber, parseHash } from '../params.ts'
import { parseJson } from '../parse-json.ts'

const TOPICS_MAX = 4
/** Maximum number of addresses and topics per filter. Every log is compared with all of them. */
const VALUES_MAX = 10_000

export interface EventRequest {
  /** The id of the filter, chosen by the application. */
  readonly filterId: string
  readonly groupId: number
  /** The first block to search; `undefined` for the latest block. */
  readonly fromBlock: number | undefined
  /** The last block to search; `undefined` for a filter without end. */
  readonly toBlock: number | undefined
  readonly pattern: LogPattern
}

/** Decodes a registration; `undefined` for invalid data. */
export function parseEventRequest(text: string): EventRequest | undefined {
  const request = parseJson(text)
  if (!isJsonObject(request)) return undefined
  const { filterID, groupID, fromBlock, toBlock, addresses, topics } = request
  if (typeof filterID !== 'string' || filterID === '') return undefined
  if (addresses === undefined || topics === undefined) return undefined
  try {
    const groupId = parseNumber(groupID)
    if (groupId === undefined || groupId < 1 || groupId > GROUP_ID_MAX) return undefined
    return {
      filterId: filterID,
      groupId,
      fromBlock: parseNumber(fromBlock),
      toBlock: parseNumber(toBlock),
      pattern: { addresses: parseAddresses(addresses), topics: parseTopics(topics) },
    }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/** Parses a block number: decimal or hexadecimal text, or a number. Empty text and `latest` give `undefined`. */
function parseNumber(value: JsonValue | undefined): number | undefined {
  if (value === undefined || value === 'latest') return undefined
  if (typeof value !== 'string' && typeof value !== 'number')
    throw new RpcError('RPC_INVALID_PARAMS')
  return parseBlockNumber(String(value))
}

function parseAddresses(value: JsonValue): Set<Address> {
  return new Set(textsOf(value).map(parseAddress))
}

function parseTopics(value: JsonValue): Set<HashText>[] {
  // `null` instead of the list counts as one invalid topic, which no log has.
  if (value === null) return [new Set([parseHash('')])]
  const positions = Array.isArray(value) ? value : [value]
  if (positions.length > TOPICS_MAX) throw new RpcError('RPC_INVALID_PARAMS')
  return positions.map((one) => new Set(one === null ? [] : textsOf(one).map(parseHash)))
}

function textsOf(value: JsonValue): readonly string[] {
  const values: readonly JsonValue[] = Array.isArray(value) ? value : [value]
  if (values.length > VALUES_MAX) throw new RpcError('RPC_INVALID_PARAMS')
  const texts = values.filter((one) => typeof one === 'string')
  if (texts.length < values.length) throw new RpcError('RPC_INVALID_PARAMS')
  return texts
}
