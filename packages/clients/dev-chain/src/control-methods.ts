/**
 * The methods with which tests control blocks, time and state, under the names of Hardhat and anvil. Like all
 * methods of Ethereum they count seconds, also on a chain of 2.x.
 * @module
 */
import { systemRandom, to0x } from '@bcos-ts/common'
import { GAS_PRICE_KEY } from '@bcos-ts/protocol/internal/ethereum'
import type { AccountOverride } from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import {
  invalidParams,
  optional,
  type Params,
  readAddress,
  readBytes,
  readFlag,
  readHash,
  readObject,
  readQuantity,
  refused,
} from '@bcos-ts/rpc/internal/ethereum'
import { EVERYBODY } from './accounts.ts'
import type { Ledger } from './ledger.ts'
import { BLOCKS_MAX, type Miner } from './miner.ts'
import type { Snapshots } from './snapshots.ts'

type Given = JsonValue | undefined
type Methods = Readonly<Record<string, (params: Params) => JsonValue | Promise<JsonValue>>>

const NONCE_MAX = 2n ** 64n - 1n
/** anvil counts intervals in seconds, and Hardhat in milliseconds. */
const INTERVAL_MS_MIN = 100
const INTERVAL_MS_MAX = 2n ** 31n - 1n
/** Ganache sets the time in milliseconds, and anvil also in seconds. */
const TIME_SECONDS_MAX = 10n ** 12n
const GAS_LIMIT = { min: 21_000n, max: 2n ** 52n }

export interface Controls {
  readonly ledger: Ledger
  readonly miner: Miner
  readonly impersonated: Set<string>
  readonly clientVersion: string
  readonly chainId: number
  readonly snapshots: Snapshots
}

/** Tools also send times and counts as decimal text. */
function readCount(value: Given, name: string): bigint {
  const isDecimal = typeof value === 'string' && /^\d{1,78}$/.test(value)
  return isDecimal ? BigInt(value) : readQuantity(value, name)
}

function atMost(limit: bigint, value: bigint, name: string): bigint {
  if (value > limit) throw invalidParams(`invalid ${name}: at most ${limit}, got ${value}`)
  return value
}

/** Tools forget their deployments when it changes. */
const newInstanceId = (): string => to0x(systemRandom.bytes(32))

function snapshotMethods(controls: Controls): Methods {
  const { ledger, miner, impersonated, snapshots, clientVersion, chainId } = controls
  let instanceId = newInstanceId()
  return {
    snapshot: () => snapshots.take(),
    revert: ([given]) => {
      const id = readCount(given, 'snapshot id')
      return snapshots.revert(id) && snapshots.discard(id)
    },
    // Hardhat's signers estimate gas unless a node has this method.
    metadata: () => ({
      clientVersion,
      chainId,
      instanceId,
      latestBlockNumber: ledger.chain.height(),
      latestBlockHash: to0x(ledger.chain.headHash()),
    }),
    reset: ([options]) => {
      if (Object.keys(optional(readObject, options, 'options') ?? {}).length > 0) {
        throw invalidParams('this chain cannot fork another one: reset it without options')
      }
      instanceId = newInstanceId()
      impersonated.clear()
      miner.isAutomatic = true
      miner.setInterval(0)
      snapshots.reset()
      return true
    },
  }
}

function blockMethods({ ledger, miner }: Controls): Methods {
  const second = ledger.time.ticksPerSecond
  return {
    mine: async ([count, interval]) => {
      const blocks = atMost(BigInt(BLOCKS_MAX), optional(readCount, count, 'count') ?? 1n, 'count')
      const seconds = optional(readCount, interval, 'interval') ?? 1n
      await miner.mine(Number(blocks), seconds === 0n ? 1n : second * seconds)
      return true
    },
    increaseTime: ([seconds]) =>
      String(ledger.time.increase(second * readCount(seconds, 'seconds')) / second),
    setNextBlockTimestamp: ([given]) => {
      ledger.time.setNext(second * readCount(given, 'timestamp'))
      return String(ledger.time.next / second)
    },
    setTime: ([given]) => {
      const time = readCount(given, 'time')
      return Number(
        ledger.time.set(time > TIME_SECONDS_MAX ? time / ledger.time.tickMs : second * time) /
          second,
      )
    },
    setBlockGasLimit: async ([given]) => {
      const gas = atMost(GAS_LIMIT.max, readCount(given, 'gas limit'), 'gas limit')
      if (gas < GAS_LIMIT.min)
        throw invalidParams(`invalid gas limit: at least ${GAS_LIMIT.min}, got ${gas}`)
      await ledger.configure('tx_gas_limit', gas)
      return true
    },
    getAutomine: () => miner.isAutomatic,
    setAutomine: ([isOn]) => {
      miner.isAutomatic = readFlag(isOn, 'first parameter')
      return true
    },
    setIntervalMining: ([given]) => {
      const interval = Number(atMost(INTERVAL_MS_MAX, readCount(given, 'interval'), 'interval'))
      miner.setInterval(interval < INTERVAL_MS_MIN ? 1000 * interval : interval)
      return true
    },
    dropTransaction: ([given]) => {
      const hash = readHash(given, 'transaction hash')
      if (ledger.chain.transaction(hash) === undefined) return ledger.drop(hash)
      throw refused(`transaction 0x${hash} cannot be dropped, because it is in a block`)
    },
  }
}

/** Only a group with the extension `ethereum` has these accounts and prices. */
function accountMethods({ ledger, impersonated }: Controls): Methods {
  const edit = async (address: Given, change: Omit<AccountOverride, 'address'>): Promise<true> => {
    await ledger.edit({ ...change, address: readAddress(address, 'address') })
    return true
  }
  return {
    setNextBlockBaseFeePerGas: async ([wei]) => {
      await ledger.configure(
        GAS_PRICE_KEY,
        atMost(2n ** 256n - 1n, readCount(wei, 'base fee'), 'base fee'),
      )
      return true
    },
    impersonateAccount: ([address]) => {
      impersonated.add(readAddress(address, 'address'))
      return true
    },
    autoImpersonateAccount: ([isOn]) => {
      if (readFlag(isOn, 'first parameter')) impersonated.add(EVERYBODY)
      else impersonated.delete(EVERYBODY)
      return true
    },
    stopImpersonatingAccount: ([address]) => impersonated.delete(readAddress(address, 'address')),
    setBalance: ([address, wei]) => edit(address, { balance: readQuantity(wei, 'balance') }),
    setCode: ([address, code]) => edit(address, { code: readBytes(code, 'code') }),
    setNonce: ([address, nonce]) =>
      edit(address, { nonce: atMost(NONCE_MAX, readQuantity(nonce, 'nonce'), 'nonce') }),
    setStorageAt: ([address, slot, value]) =>
      edit(address, {
        storage: new Map([[readQuantity(slot, 'slot'), readQuantity(value, 'value')]]),
      }),
  }
}

/** Each method has the prefixes `evm_`, `hardhat_` and `anvil_`. Only `evm_mine` differs from its twins. */
export function controlMethods(controls: Controls): Methods {
  const { ledger, miner } = controls
  const all = {
    ...snapshotMethods(controls),
    ...blockMethods(controls),
    ...(ledger.hasEthereum && accountMethods(controls)),
  }
  const named = ['evm', 'hardhat', 'anvil'].flatMap((prefix) =>
    Object.entries(all).map(([name, run]) => [`${prefix}_${name}`, run] as const),
  )
  return {
    ...Object.fromEntries(named),
    evm_mine: async ([given]) => {
      const time = optional(readCount, given, 'timestamp')
      if (time !== undefined) ledger.time.setNext(ledger.time.ticksPerSecond * time)
      await miner.mine(1)
      return '0x0'
    },
  }
}
