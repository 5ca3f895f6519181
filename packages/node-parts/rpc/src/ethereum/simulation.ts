/**
 * Reads the call objects and overrides of requests.
 * @module
 */
import { EMPTY_BYTES, equalBytes } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { AccessListEntry, Authorization } from '@bcos-ts/protocol/internal/ethereum'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type {
  AccountOverride,
  BlockOverride,
  BlockStore,
  Simulation,
} from '@bcos-ts/protocol/internal/ports'
import { invalidParams } from './errors.ts'
import { listOf, optional, readAddress, readBytes, readObject, readQuantity } from './params.ts'
import { gasLimitOf, hasExtension } from './settings.ts'

type Given = JsonValue | undefined

function readAccess(value: Given, name: string): AccessListEntry {
  const { address, storageKeys } = readObject(value, name)
  return {
    address: readAddress(address, `${name}.address`),
    slots: optional(listOf(readQuantity), storageKeys, `${name}.storageKeys`) ?? [],
  }
}

function readAuthorization(value: Given, name: string): Authorization {
  const given = readObject(value, name)
  // Tools estimate with authorizations that are not signed yet.
  const number = (key: string) => optional(readQuantity, given[key], `${name}.${key}`) ?? 0n
  return {
    chainId: number('chainId'),
    address: readAddress(given['address'], `${name}.address`),
    nonce: number('nonce'),
    yParity: Number(number('yParity')),
    r: number('r'),
    s: number('s'),
  }
}

function readData(request: JsonObject): Uint8Array {
  const input = optional(readBytes, request['input'], 'input')
  const data = optional(readBytes, request['data'], 'data')
  if (input !== undefined && data !== undefined && !equalBytes(input, data)) {
    throw invalidParams('both "data" and "input" are set and not equal')
  }
  return input ?? data ?? EMPTY_BYTES
}

/** Reads the object of `eth_call` or `eth_sendTransaction`. Without `from`, the sender is the zero address. */
export function readCall(value: Given): Omit<Simulation, 'block'> {
  const request = readObject(value, 'transaction')
  const number = (key: string) => optional(readQuantity, request[key], key)
  const { to, accessList, authorizationList } = request
  const price = number('gasPrice')
  const blobs = ['blobVersionedHashes', 'blobs'].find((key) => !isEmpty(request[key] ?? null))
  if (blobs !== undefined) throw invalidParams(`there are no blobs here: leave out "${blobs}"`)
  return {
    from: optional(readAddress, request['from'], 'from') ?? ZERO_ADDRESS,
    to: to === '' || to === '0x' ? undefined : optional(readAddress, to, 'to'),
    value: number('value') ?? 0n,
    data: readData(request),
    gas: number('gas'),
    maxFeePerGas: number('maxFeePerGas') ?? price,
    maxPriorityFeePerGas: number('maxPriorityFeePerGas') ?? price,
    accessList: optional(listOf(readAccess), accessList, 'accessList'),
    authorizations: optional(listOf(readAuthorization), authorizationList, 'authorizationList'),
  }
}

function readSlots(value: Given, name: string): ReadonlyMap<bigint, bigint> {
  return new Map(
    Object.entries(readObject(value, name)).map(([slot, content]) => [
      readQuantity(slot, `slot in ${name}`),
      readQuantity(content, `value in ${name}`),
    ]),
  )
}

export function readOverrides(value: Given, name: string): AccountOverride[] {
  return Object.entries(readObject(value, name)).map(([address, given]) => {
    const { nonce, balance, code, state, stateDiff, movePrecompileToAddress } = readObject(
      given,
      `override of ${address}`,
    )
    const whole = optional(readSlots, state, 'state')
    const changed = optional(readSlots, stateDiff, 'stateDiff')
    if (whole !== undefined && changed !== undefined) {
      throw invalidParams(`account ${address} has both 'state' and 'stateDiff'`)
    }
    if ((movePrecompileToAddress ?? null) !== null) {
      throw invalidParams('movePrecompileToAddress is not supported')
    }
    return {
      address: readAddress(address, `address in ${name}`),
      nonce: optional(readQuantity, nonce, 'nonce'),
      balance: optional(readQuantity, balance, 'balance'),
      code: optional(readBytes, code, 'code'),
      storage: whole ?? changed,
      replacesStorage: whole !== undefined,
    }
  })
}

const NUMBER_MAX = BigInt(Number.MAX_SAFE_INTEGER)
const SECONDS_MAX = 2n ** 64n - 1n

/** Reads block overrides, with the names of execution-apis or the older ones of geth and Besu. `block` is the block whose state is used. */
export function readBlockOverride(value: Given, chain: BlockStore, block: number): BlockOverride {
  const given = optional(readObject, value, 'block overrides')
  if (given === undefined) return {}
  const unread = new Set(Object.keys(given).filter((key) => !isEmpty(given[key])))
  const take = (...keys: readonly string[]): Given =>
    given[keys.find((key) => unread.delete(key)) ?? '']
  const number = (keys: readonly [string, ...string[]], max?: bigint): bigint | undefined => {
    const found = optional(readQuantity, take(...keys), keys[0])
    if (found === undefined || found <= (max ?? found)) return found
    throw invalidParams(`invalid ${keys[0]} of a block: at most ${max}, got ${found}`)
  }
  const [height, seconds] = [
    number(['number'], NUMBER_MAX),
    number(['time', 'timestamp'], SECONDS_MAX),
  ]
  const override = {
    number: height === undefined ? undefined : Number(height),
    timestamp: seconds === undefined ? undefined : 1000n * seconds,
    gasLimit: number(['gasLimit'], gasLimitOf(chain)),
    ...(hasExtension(chain, block + 1) && {
      coinbase: optional(readAddress, take('feeRecipient', 'coinbase'), 'feeRecipient'),
      baseFee: number(['baseFeePerGas', 'baseFee']),
      blobBaseFee: number(['blobBaseFee']),
      prevRandao: number(['prevRandao', 'random', 'difficulty']),
    }),
  }
  const [other] = unread
  if (other === undefined) return override
  throw invalidParams(`the blocks of this group have no "${other.slice(0, 40)}" to override`)
}

const isEmpty = (value: Given): boolean =>
  value === null || (Array.isArray(value) && value.length === 0)
