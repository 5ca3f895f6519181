/**
 * The compilers advise flags of their own command line. These texts replace that advice with what works here.
 * @module
 */
import type { SuiteName } from '@bcos-ts/crypto'
import { GUARDED_PROXY, OPENZEPPELIN } from './compilers.ts'

/** Errors that the IR pipeline does not have, such as "Stack too deep". */
export const ADVISES_IR: RegExp = /compiling with `--via-ir`/

/** Messages about instructions after Istanbul. */
const NEWER_EVM =
  /"(?:mcopy|tload|tstore|basefee|blobhash|blobbasefee|clz|prevrandao)" |-compatible VMs|EVM versions older than/
const NEEDS_ETHEREUM =
  'This source needs a group with the extension ethereum, such as that of "bcos-ts dev --ethereum"; compile for it with "bcos-ts compile --ethereum".'
const ONLY_ISTANBUL =
  'National chains have no instructions after Istanbul: change the source, or use an older release of its library.'
/** The place of an error, such as `--> @openzeppelin/contracts/utils/Bytes.sol:94:13:`. */
const IN_OPENZEPPELIN = /@openzeppelin\/contracts\/\S+\.sol:\d/
/** The head of an OpenZeppelin file names the release that has last changed it. */
const RELEASE = /^\/\/ OpenZeppelin Contracts \(last updated v(\d+\.\d+\.\d+)/m
const INCLUDED = OPENZEPPELIN.istanbul.version
const NEWER_OPENZEPPELIN = `Your own copy of @openzeppelin/contracts replaces the included release ${INCLUDED}, and is newer. Later releases need instructions after Istanbul even for their tokens. Remove your copy, such as with "npm uninstall @openzeppelin/contracts". "npm install @openzeppelin/contracts@${INCLUDED}" compiles too, but its proxies can be deployed without their initialisation.`
const OR_ETHEREUM =
  'Only for a group with the extension ethereum, keep it and use "bcos-ts compile --ethereum", which gives no code for national chains.'

const REPLACEMENTS: readonly (readonly [advice: RegExp, replacement: string])[] = [
  [/Try compiling with `--via-ir`.*?Otherwise, try/g, 'Try'],
  [/ ?Hint: try compiling with `--via-ir`.*?\(Standard JSON\)\./g, ''],
  [/Either disable the Yul optimizer or do not/g, 'The optimizer is always on here, so do not'],
  [/To enable experimental mode, use the --experimental flag\./g, 'Remove the pragma.'],
]

interface Target {
  readonly sources: ReadonlyMap<string, string>
  readonly suite?: SuiteName | undefined
  readonly hasEthereum?: boolean | undefined
}

/** The errors of a compiler, with remedies that exist. */
export function withOwnAdvice(reason: string, { sources, suite, hasEthereum }: Target): string {
  const text = REPLACEMENTS.reduce((all, [advice, own]) => all.replaceAll(advice, own), reason)
  if (hasEthereum === true || !NEWER_EVM.test(text)) return text
  const isOfLibrary = text
    .split(/^(?=\w+Error: )/m)
    .some((error) => NEWER_EVM.test(error) && IN_OPENZEPPELIN.test(error))
  if (isOfLibrary && sources.entries().some(isOfNewerOpenZeppelin))
    return `${text}\n${NEWER_OPENZEPPELIN}${suite === 'guomi' ? '' : ` ${OR_ETHEREUM}`}`
  return `${text}\n${suite === 'guomi' ? ONLY_ISTANBUL : NEEDS_ETHEREUM}`
}

function isOfNewerOpenZeppelin([unit, source]: readonly [string, string]): boolean {
  if (unit === GUARDED_PROXY) return false
  const [, release = INCLUDED] = RELEASE.exec(source) ?? []
  return release.localeCompare(INCLUDED, 'en', { numeric: true }) > 0
}
