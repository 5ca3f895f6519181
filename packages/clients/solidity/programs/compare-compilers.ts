/**
 * Compiles each source of a folder with an official compiler for national cryptography and with ours of the same release,
 * with and without the optimiser, and compares the byte code without the hash of its metadata.
 *
 * `pnpm --filter @bcos-ts/solidity compare /path/to/solc /path/to/sources`
 * @module
 */
import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { isBcosError } from '@bcos-ts/common'
import { COMPILERS } from '../src/compilers.ts'
import { collectSources, sourceReader } from '../src/index.ts'
import type { ContractOutput } from '../src/output.ts'
import { runCompiler } from '../src/run-compiler.ts'
import { sm3Source } from '../src/sm3-source.ts'

/** The hash of the metadata, which name the compiler's commit: Swarm before 0.6, then IPFS. */
const METADATA = /65627a7a72305820.{64}|64697066735822.{68}/g

interface Output {
  readonly errors?: readonly { readonly severity: string }[]
  readonly contracts?: Readonly<Record<string, Readonly<Record<string, ContractOutput>>>>
}

const [solc, folder] = process.argv.slice(2)
if (solc === undefined || folder === undefined) throw new Error('usage: compare SOLC FOLDER')
const official = (flag: string, input = ''): string =>
  execFileSync(solc, [flag], { input, encoding: 'utf8', maxBuffer: 2 ** 30 })
const banner = official('--version')
const compiler = COMPILERS.find(({ version }) => banner.includes(` ${version}+`))
if (compiler === undefined) throw new Error(`there is no such release here: ${banner}`)

/** The code of each contract of a unit that has one; `undefined` when the sources were refused. */
function codesOf(json: string, unit: string): ReadonlyMap<string, string> | undefined {
  const { errors = [], contracts = {} }: Output = JSON.parse(json)
  if (errors.some(({ severity }) => severity === 'error')) return undefined
  const codes = Object.entries(contracts[unit] ?? {}).map(
    ([name, { evm }]) => [name, evm.bytecode.object.replaceAll(METADATA, '')] as const,
  )
  return new Map(codes.filter(([, code]) => code !== ''))
}

const counts = new Map<string, number>()
function report(result: string, name: string): void {
  counts.set(result, (counts.get(result) ?? 0) + 1)
  process.stdout.write(`${result}: ${name}\n`)
  if (result.startsWith('DIFFERENT') || result === 'refused by ours') process.exitCode = 1
}

/** Returns whether both compilers have accepted the sources. */
const compare = (unit: string, sources: ReadonlyMap<string, string>, enabled: boolean): boolean => {
  const inputWith = (toSource: (content: string) => object): string =>
    JSON.stringify({
      language: 'Solidity',
      sources: Object.fromEntries([...sources].map(([name, text]) => [name, toSource(text)])),
      settings: {
        evmVersion: compiler.evmVersion,
        optimizer: { enabled, runs: 200 },
        outputSelection: { [unit]: { '*': ['evm.bytecode.object'] } },
      },
    })
  const plain = inputWith((content) => ({ content }))
  const theirs = codesOf(official('--standard-json', plain), unit)
  const ours = codesOf(runCompiler({ compiler, input: inputWith(sm3Source), suite: 'guomi' }), unit)
  if (theirs === undefined || ours === undefined) {
    const who = ours === undefined ? 'ours' : 'the official one'
    report(`refused by ${theirs === ours ? 'both' : who}`, unit)
    return false
  }
  for (const name of new Set([...theirs.keys(), ...ours.keys()])) {
    const result = theirs.get(name) === ours.get(name) ? 'equal' : 'DIFFERENT'
    report(`${result}, ${enabled ? 'optimised' : 'plain'}`, `${unit} ${name}`)
  }
  return true
}

const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
for (const unit of files.filter((file) => file.endsWith('.sol')).toSorted()) {
  try {
    const { sources } = await collectSources(unit, sourceReader(folder, [folder]))
    if (compare(unit, sources, false)) compare(unit, sources, true)
  } catch (error) {
    if (!isBcosError(error)) throw error
    report('unreadable', `${unit}: ${error.message}`)
  }
}
for (const [result, count] of counts) process.stdout.write(`${count} ${result}\n`)
