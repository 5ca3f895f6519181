/**
 * Checks the options of `createOrderer`, which a program in JavaScript can give in any form.
 * @module
 */
import { integerArgument, isThenable } from '@bcos-ts/common/internal'
import { ZERO_HASH } from '@bcos-ts/protocol/internal'
import { InvalidOrdererError } from '../errors.ts'
import type {
  MemberName,
  OrdererOptions,
  FormattedSnapshots,
  OrdererStore,
  OrdererTimeouts,
} from './init.ts'
import { KEEP_MS_MAX } from './timeouts.ts'

type Init = OrdererOptions<MemberName, unknown>

// oxfmt-ignore
const OPTIONS: Readonly<Record<keyof Init, 0>> = {
  members: 0, self: 0, protocol: 0, name: 0, hash: 0, sign: 0, verify: 0, send: 0, deliver: 0, isValid: 0,
  snapshots: 0, store: 0, batchMs: 0, clock: 0, timers: 0, random: 0, logger: 0, onFailure: 0,
  timeouts: 0, backup: 0, onMembers: 0, metrics: 0,
}
const OF_SNAPSHOTS: Readonly<Record<keyof FormattedSnapshots, 0>> = {
  save: 0,
  load: 0,
  every: 0,
  formats: 0,
}
/** The least allowed value of each timeout. */
const TIMEOUTS: Readonly<Record<keyof OrdererTimeouts, number>> = {
  callMs: 0,
  silenceMs: 200,
  keyMs: 1,
}

const hasFunctions = (part: unknown, ...names: readonly string[]): boolean =>
  names.every((name) => typeof Object(part)[name] === 'function')

/** Throws `CONSENSUS_INVALID_ORDERER` or `COMMON_INVALID_ARGUMENT` for options that cannot be used. */
export function checkOptions(init: Init): void {
  if (!Array.isArray(init?.members)) throw new InvalidOrdererError('members is no array of keys')
  checkFunctions(init)
  const { store, logger } = init
  if (store !== 'memory' && !hasFunctions(store, 'get', 'put')) {
    throw new InvalidOrdererError(
      "it has no store with get and put; pass await openRecordStore(folder), or 'memory' if a restart may lose confirmed values",
    )
  }
  if (logger !== undefined && !hasFunctions(logger, 'child'))
    throw new InvalidOrdererError('its logger is no Logger of @bcos-ts/common')
  if (Number.isNaN(Math.abs(init.batchMs ?? 0)))
    throw new InvalidOrdererError('batchMs is no number')
  for (const [name, least] of Object.entries(TIMEOUTS)) {
    const ms: unknown = Object(init.timeouts)[name] ?? least
    if (name !== 'callMs' || ms !== Infinity)
      integerArgument(ms, `timeouts.${name}`, least, name === 'keyMs' ? KEEP_MS_MAX : 2 ** 40)
  }
  checkSnapshots(init)
}

function checkFunctions(init: Init): void {
  for (const name of ['hash', 'sign', 'verify', 'send', 'deliver']) {
    if (!hasFunctions(init, name)) throw new InvalidOrdererError(`it lacks the function ${name}`)
  }
  for (const name of ['hash', 'sign', 'verify', 'isValid'] as const) {
    if (init[name]?.constructor.name === 'AsyncFunction')
      throw new InvalidOrdererError(`its function ${name} is async`)
  }
  if (init.hash(ZERO_HASH).length !== ZERO_HASH.length) {
    throw new InvalidOrdererError('its hash does not have 32 bytes')
  }
}

function checkSnapshots({ snapshots, store, backup }: Init): void {
  if (snapshots === undefined && backup !== undefined)
    throw new InvalidOrdererError('its backup needs the option snapshots')
  if (snapshots === undefined) return
  if (!hasFunctions(snapshots, 'save', 'load'))
    throw new InvalidOrdererError('its option snapshots needs the functions save and load')
  if (snapshots.every !== undefined) integerArgument(snapshots.every, 'snapshots.every', 1)
  const { formats = [1] } = snapshots
  const first = integerArgument(formats[0], 'the first of snapshots.formats', 1, 2 ** 31)
  if (formats.some((format, i) => format !== first + i))
    throw new InvalidOrdererError('snapshots.formats must be consecutive numbers, such as [1, 2]')
  if (store !== 'memory' && !hasFunctions(store, 'remove'))
    throw new InvalidOrdererError('its store needs a function remove to drop the log')
}

/** The unknown property names of a plain object. An instance of a class is not checked, because it has properties of its own. */
function othersIn(given: object | undefined, known: object): string[] {
  if (given === undefined || Object.getPrototypeOf(given) !== Object.prototype) return []
  return Object.keys(given).filter((name) => !Object.hasOwn(known, name))
}

/** The names of given options that do not exist and may be misspelt, such as `storage`. */
export function unknownOptions(init: Init): string[] {
  const ofSnapshots = othersIn(init.snapshots, OF_SNAPSHOTS).map((name) => `snapshots.${name}`)
  const ofTimeouts = othersIn(init.timeouts, TIMEOUTS).map((name) => `timeouts.${name}`)
  return [...othersIn(init, OPTIONS), ...ofSnapshots, ...ofTimeouts]
}

/** Wraps the user's store. It accepts `null` for a missing key, as many databases give it. Only an orderer with snapshots calls `remove`. */
export function checkedStore(store: OrdererStore): Required<OrdererStore> {
  return {
    get(key) {
      const value = store.get(key) ?? undefined
      if (!isThenable(value)) return value
      throw new InvalidOrdererError('get of its store is async, and must answer at once')
    },
    put: (key, value) => store.put(key, value),
    remove: (keys) => store.remove!(keys),
  }
}
