import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import { PART_NAME } from '@bcos-ts/protocol/internal'
import { validateMethod } from '@bcos-ts/rpc/internal'
import { threadEntry } from '../chain-crypto.ts'
import type { Probe } from '../config/thread-data.ts'
import { InvalidPartsError } from '../errors.ts'
import type { Parts } from './define-parts.ts'

/** The parts of a module, with the URL from which other threads import them. */
export interface LoadedParts extends Parts {
  readonly module: string
}

const IMPORT_MS = 25_000
const ABILITIES = ['snapshot', 'load', 'rewrite', 'encrypt']
const BUILT_IN_STORAGES = new Set(['leveldb', 'rocksdb', 'mysql', 'postgres', 'mongodb'])

/** Imports a module by its path or URL, and checks its default export. Throws `NODE_INVALID_PARTS`. */
export async function loadParts(module: string | URL): Promise<LoadedParts> {
  if (typeof module !== 'string' && !(module instanceof URL)) {
    throw new InvalidPartsError(
      'parts',
      'pass the path or URL of a module, because threads cannot receive objects',
    )
  }
  const isUrl = module instanceof URL || module.startsWith('file:')
  const url = isUrl ? new URL(module) : pathToFileURL(resolve(module))
  const name = nameOfModule(url.href)
  if (url.protocol === 'file:' && !existsSync(url))
    throw new InvalidPartsError(name, 'there is no such file')
  const parts = await importParts(url)
  const [flaw] = flawsOf(parts)
  if (flaw !== undefined) throw new InvalidPartsError(name, flaw)
  return { ...parts, module: url.href }
}

/** Imports a module of parts within a time limit. The timer also keeps the process alive, which would otherwise end without a word. */
async function importParts({ href }: URL): Promise<Parts | undefined> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(
      () => reject(new Error(`it has not finished after ${IMPORT_MS / 1000} s`)),
      IMPORT_MS,
    )
  })
  try {
    const exported: { readonly default?: Parts } = await Promise.race([import(href), late])
    return unwrapDefault(exported.default)
  } catch (error) {
    const hint = /\.[cm]?ts$/.test(href) ? '; compile it to JavaScript first' : ''
    throw new InvalidPartsError(
      nameOfModule(href),
      `it cannot be imported: ${messageOf(error)}${hint}`,
      error,
    )
  } finally {
    clearTimeout(timer)
  }
}

type CompiledExports = Parts & { readonly default?: CompiledExports; readonly __esModule?: boolean }

/**
 * The real default export of a module. For CommonJS, Node.js takes all of `module.exports` as the default export, while compilers put
 * `export default` into `module.exports.default`. A module that re-exports such an object can add another level, and in some modules
 * `default` refers to the object that contains it.
 */
function unwrapDefault(exported: CompiledExports | undefined): Parts | undefined {
  if (!isObject(exported)) return exported
  const { default: inner, __esModule: _, ...parts } = exported
  return 'default' in exported && inner !== exported ? unwrapDefault(inner) : parts
}

/** Throws `NODE_INVALID_PARTS` when a worker thread cannot load the module. Most threads start much later. */
async function assertOnThreads({ module }: LoadedParts): Promise<void> {
  const thread = new Thread({
    entry: threadEntry('a module of parts'),
    name: 'parts',
    data: { role: 'probe', parts: module } satisfies Probe,
    openMs: 2 * IMPORT_MS,
  })
  try {
    await thread.opened()
  } catch (error) {
    const reason = isBcosError<InvalidPartsError>(error, 'NODE_INVALID_PARTS')
      ? error.details.reason
      : messageOf(error)
    throw new InvalidPartsError(nameOfModule(module), `on a worker thread, ${reason}`, error)
  } finally {
    await thread.stop()
  }
}

/** Runs code of an own part, and names the part when it throws. */
export function ofPart<T>(part: string, run: () => T): T {
  try {
    return run()
  } catch (error) {
    if (isBcosError(error)) throw error
    throw new InvalidPartsError(part, `it has thrown: ${messageOf(error)}`, error)
  }
}

/** The module that `parts.module` in the `config.ini` of a folder names, unless another one is given. */
export async function partsOfNode(
  {
    folder,
    config,
  }: { readonly folder: string; readonly config: { readonly parts?: string | undefined } },
  module: string | URL | undefined = config.parts && resolve(folder, config.parts),
): Promise<LoadedParts | undefined> {
  return module === undefined ? undefined : loadParts(module)
}

/** Checks the options of a node that starts. Throws `NODE_INVALID_PARTS`. */
export async function checkAtStart(
  parts: LoadedParts | undefined,
  { contracts }: { readonly contracts?: unknown },
): Promise<void> {
  if (contracts !== undefined && !isFunction(contracts)) {
    throw new InvalidPartsError(
      'the option "contracts"',
      'it takes a function; a list of contracts belongs into a module of parts',
    )
  }
  if (parts !== undefined) await assertOnThreads(parts)
}

/** The name of a module of parts in messages. */
export function nameOfModule(href: string): string {
  return href.startsWith('file:') ? fileURLToPath(href) : 'the module of parts'
}

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
const isFunction = (value: unknown): boolean => typeof value === 'function'

function* flawsOf(parts: Parts | undefined): Generator<string> {
  if (!isObject(parts)) return yield 'it must have "export default defineParts({ … })"'
  const { storage, engine, virtualMachine, contracts = [], rpcMethods = {}, ...others } = parts
  for (const key of Object.keys(others)) {
    yield `"${key}" is no part; the parts are storage, engine, virtualMachine, contracts and rpcMethods`
  }
  if (storage !== undefined) yield* flawsOfStorage(storage)
  if (engine !== undefined) yield* flawsOfNamed('engine', engine, 'create')
  if (virtualMachine !== undefined && !isFunction(virtualMachine)) {
    yield 'virtualMachine must be a function that creates one'
  }
  const isList =
    Array.isArray(contracts) &&
    contracts.every((one) => Array.isArray(one?.functions) && Number.isInteger(one.address))
  if (!isList)
    yield 'contracts must be a list of native contracts, each with a number as its address'
  if (!isObject(rpcMethods)) return yield 'rpcMethods must be an object with a method for each name'
  for (const [name, method] of Object.entries(rpcMethods)) {
    const flaw = validateMethod(name, method)
    if (flaw !== undefined) yield `rpcMethods.${name} ${flaw}`
  }
}

function* flawsOfNamed(
  what: string,
  part: { readonly name: string },
  method: string,
): Generator<string> {
  if (!isObject(part) || !isFunction(Reflect.get(part, method))) {
    yield `${what} must be an object with a name and a function "${method}"`
  } else if (typeof part.name !== 'string' || !PART_NAME.test(part.name)) {
    yield `${what}.name must have small letters, digits and hyphens, 40 at most`
  }
}

function* flawsOfStorage(storage: NonNullable<Parts['storage']>): Generator<string> {
  yield* flawsOfNamed('storage', storage, 'open')
  const { name, can = [] } = storage
  if (BUILT_IN_STORAGES.has(name)) yield `storage.name "${name}" is that of a built-in storage`
  if (!Array.isArray(can) || !can.every((one) => ABILITIES.includes(one))) {
    yield `storage.can must be a list of: ${ABILITIES.join(', ')}`
  }
  if (!['undefined', 'function'].includes(typeof storage.openReader))
    yield 'storage.openReader must be a function'
}
