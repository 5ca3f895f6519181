import type { VersionRules } from '@bcos-ts/protocol/internal'
import type {
  NativeContext,
  NativeContracts,
  NativeSession,
} from '@bcos-ts/protocol/internal/ports'
import { contractsOfExtensions } from '../built-in.ts'
import { isAdministrative } from '../closed-group/administration.ts'
import { Gate } from '../closed-group/gate.ts'
import { ethereumBalances } from '../contracts/balances.ts'
import { checkedContract } from '../custom/checked-contract.ts'
import { TableGuard } from '../custom/table-guard.ts'
import { InvalidDeclarationError } from '../errors.ts'
import { rulesInForce } from '../extension-vote.ts'
import { type Schedule, scheduleOf } from '../versions/schedule.ts'
import { assertCustomAddress, nativeAddress } from './address.ts'
import { createAttachment } from './attachment.ts'
import type { NativeContract } from './declaration.ts'
import { Dispatcher } from './dispatch.ts'
import { Session } from './session.ts'

/** The native contracts of a chain. */
export interface NativeContractsInit {
  /** The contracts of every 2.x chain: `builtInContracts(crypto)`. */
  readonly builtIn: readonly NativeContract[]
  /** Custom contracts at 0x5001 to 0xffff. Every node of the chain needs the same ones. The versions of a contract share its address, and differ in `since`. */
  readonly extensions?: readonly NativeContract[]
}

/**
 * Creates the native contracts of a chain. Throws `PRECOMPILED_INVALID_DECLARATION` when two begin at the same address and
 * block, when a version changes the type of a variable, or when a custom one is outside its range.
 */
export function createNativeContracts(init: NativeContractsInit): NativeContracts {
  const { builtIn, extensions: custom = [] } = init
  const unchecked = assemble(init, false)
  if (custom.length === 0) return unchecked
  return { ...assemble({ builtIn, extensions: custom.map(checkedContract) }, true), unchecked }
}

function assemble(init: NativeContractsInit, isGuarded: boolean): NativeContracts {
  const all = [...init.builtIn, ...(init.extensions ?? [])]
  for (const contract of init.extensions ?? []) assertFree(contract, init.builtIn)
  // Invalid versions must throw now, and not in the first block.
  scheduleOf(all)
  const administrative = new Set(
    [...init.builtIn, ethereumBalances]
      .filter(isAdministrative)
      .map(({ address }) => nativeAddress(address)),
  )
  const dispatchers = new Map<NativeContext['suite'], Dispatcher>()
  const byRules = new Map<VersionRules, Schedule>()
  // Groups with the extension `ethereum` open a session for each transaction on the same tables.
  const ofTables = createAttachment<{ gate: Gate; rules: VersionRules }>()
  return {
    open(context: NativeContext): NativeSession {
      // Contracts get the conditions of 2.x, also without an executor.
      context.tables.skipConditionChecks()
      let dispatcher = dispatchers.get(context.suite)
      if (dispatcher === undefined) {
        dispatcher = new Dispatcher(context.suite, all)
        dispatchers.set(context.suite, dispatcher)
      }
      const { gate, rules } = ofTables(context.tables, () => ({
        gate: new Gate(context, administrative),
        rules: rulesInForce(context),
      }))
      let schedule = byRules.get(rules)
      if (schedule === undefined) byRules.set(rules, (schedule = scheduleFor(rules, init)))
      const guard = isGuarded ? TableGuard.of(context.tables) : undefined
      if (guard !== undefined) guard.onSharedTable = context.onSharedTable
      return new Session({ context, rules, schedule, dispatcher, gate, guard })
    },
  }
}

/** The contracts of this format version, and all custom ones. */
function scheduleFor(
  { laterContracts }: VersionRules,
  { builtIn, extensions: custom = [] }: NativeContractsInit,
): Schedule {
  const ofFormat = builtIn.filter(({ address }) => !laterContracts.includes(address))
  return scheduleOf([...new Set([...contractsOfExtensions, ...ofFormat]), ...custom])
}

/**
 * Throws unless a custom contract has a free address in its range. It cannot be a later version of a built-in one, which every node must
 * execute alike.
 */
function assertFree({ name, address }: NativeContract, builtIn: readonly NativeContract[]): void {
  assertCustomAddress(name, address)
  const other = builtIn.find((one) => one.address === address)
  if (other !== undefined)
    throw new InvalidDeclarationError(name, `its address belongs to ${other.name}`)
}
