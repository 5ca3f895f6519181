/**
 * What the methods of Ethereum work with (protocol/ethereum-rpc).
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { GroupService } from '@bcos-ts/protocol/ports'
import type { Registrations } from '../clients/registrations.ts'
import type { Declaration, RpcServices } from '../method.ts'
import type { Turns } from '../turns.ts'

/** Positional parameters. Trailing ones may be missing. */
export type Params = readonly (JsonValue | undefined)[]

/** A further method beside those of Ethereum, or one that replaces it. `builtIn` calls the original methods. */
export type OwnEthereumMethod = (
  params: Params,
  builtIn: (method: string, params: Params) => Promise<JsonValue>,
) => JsonValue | Promise<JsonValue>

/** Options of Ethereum's methods. */
export interface EthereumOptions {
  /** Serves `debug_trace…` (`rpc.enable_debug`). @default false */
  readonly hasDebug?: boolean | undefined
  /** Serves `txpool_…` (`rpc.enable_txpool`). @default false */
  readonly hasTxpool?: boolean | undefined
  /** The answer of `web3_clientVersion`. @default `bcos-ts/` and the version of the node */
  readonly clientVersion?: string | undefined
  /** The time of the next block, for estimates and calls at `pending`, ms. @default the time of the clock */
  readonly nextTimestamp?: (() => bigint) | undefined
  /** Own methods beside those of Ethereum, by name. They run on the thread of the node. */
  readonly methods?: Readonly<Record<string, OwnEthereumMethod>> | undefined
}

export interface Context extends RpcServices {
  readonly group: GroupService
  readonly options: EthereumOptions
  readonly clock: Clock
  readonly turns: Turns
  readonly registrations: Registrations
  /** The name of the client that asks. See `RpcCaller.client`. */
  readonly client?: string | undefined
}

/** A method of Ethereum that its group answers. */
export interface EthereumMethod<TContext = Context> extends Declaration {
  readonly target: 'group'
  readonly run: (context: TContext, params: Params) => JsonValue | Promise<JsonValue>
}

export type Methods<TContext = Context> = Readonly<Record<string, EthereumMethod<TContext>>>
