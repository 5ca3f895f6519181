import { type Address, isExtensionName, type VersionRules } from '@bcos-ts/protocol/internal'
import type {
  NativeContext,
  NativeContracts,
  NativeSession,
} from '@bcos-ts/protocol/internal/ports'
import { isAdministrative } from '../closed-group/administration.ts'
import { Gate } from '../closed-group/gate.ts'
import { ethereumBalances } from '../contracts/balances.ts'
import { checkedContract } from '../custom/checked-contract.ts'
import { TableGuard } from '../custom/table-guard.ts'
import { InvalidDeclarationError } from '../errors.ts'
import { rulesInForce } from '../extension-vote.ts'
import { assertCustomAddress, nativeAddress } from './address.ts'
import type { NativeContract } from './declaration.ts'
import { Dispatcher } from './dispatch.ts'
import { Session } from './session.ts'

/** The native contracts of a chain. */
export interface NativeContractsInit {
  /** The contracts of every 2.x chain: `builtInContracts(crypto)`. */
  readonly builtIn: readonly NativeContract[]
  /** Custom contracts at 0x5001 to 0xffff. Every node of the chain needs the same ones. */
  readonly extensions?: readonly NativeContract[]
}

/**
 * Creates the native contracts of a chain. Throws `PRECOMPILED_INVALID_DECLARATION` when two have the same address or a
 * custom one is outside its range.
 */
export function createNativeContracts(init: NativeContractsInit): NativeContracts {
  const { builtIn, extensions = [] } = init
  const unchecked = assemble(init, false)
  if (extensions.length === 0) return unchecked
  return { ...assemble({ builtIn, extensions: extensions.map(checkedContract) }, true), unchecked }
}

function assemble(init: NativeContractsInit, isGuarded: boolean): NativeContracts {
  const byAddress = new Map<Address, NativeContract>()
  for (const contract of init.builtIn) add(byAddress, contract)
  for (const contract of init.extensions ?? []) {
    assertCustomAddress(contract.name, contract.address)
    add(byAddress, contract)
  }
  const administrative = new Set(
    [...init.builtIn, ethereumBalances]
      .filter(isAdministrative)
      .map(({ address }) => nativeAddress(address)),
  )
  const dispatchers = new Map<NativeContext['suite'], Dispatcher>()
  const byRules = new Map<VersionRules, ReadonlyMap<Address, NativeContract>>()
  // Groups with the extension `ethereum` open a session for each transaction on the same tables.
  const ofTables = new WeakMap<NativeContext['tables'], { gate: Gate; rules: VersionRules }>()
  return {
    open(context: NativeContext): NativeSession {
      // Contracts get the conditions of 2.x, also without an executor.
      context.tables.skipConditionChecks()
      let dispatcher = dispatchers.get(context.suite)
      if (dispatcher === undefined) {
        dispatcher = new Dispatcher(context.suite, byAddress.values())
        dispatchers.set(context.suite, dispatcher)
      }
      let known = ofTables.get(context.tables)
      if (known === undefined) {
        known = { gate: new Gate(context, administrative), rules: rulesInForce(context) }
        ofTables.set(context.tables, known)
      }
      const { gate, rules } = known
      let contracts = byRules.get(rules)
      if (contracts === undefined) {
        contracts = withoutLater(byAddress, rules, init.extensions ?? [])
        byRules.set(rules, contracts)
      }
      const guard = isGuarded ? TableGuard.of(context.tables) : undefined
      if (guard !== undefined) guard.onSharedTable = context.onSharedTable
      return new Session({ context, rules, contracts, dispatcher, gate, guard })
    },
  }
}

/** The contracts of this format version, and all custom ones. */
function withoutLater(
  all: ReadonlyMap<Address, NativeContract>,
  { laterContracts }: VersionRules,
  extensions: readonly NativeContract[],
): ReadonlyMap<Address, NativeContract> {
  const isThere = (one: NativeContract): boolean =>
    !laterContracts.includes(one.address) || extensions.includes(one)
  return new Map([...all].filter(([, contract]) => isThere(contract)))
}

function add(byAddress: Map<Address, NativeContract>, contract: NativeContract): void {
  const address = nativeAddress(contract.address)
  if (contract.extension !== undefined && !isExtensionName(contract.extension)) {
    throw new InvalidDeclarationError(
      contract.name,
      `there is no extension ${String(contract.extension)}`,
    )
  }
  const other = byAddress.get(address)
  if (other !== undefined) {
    throw new InvalidDeclarationError(contract.name, `its address belongs to ${other.name}`)
  }
  byAddress.set(address, contract)
}
