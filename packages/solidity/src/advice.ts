/**
 * The compilers advise flags of their own command line. These texts replace that advice with what works here.
 * @module
 */
import type { SuiteName } from '@bcos-ts/crypto'

/** Errors that the IR pipeline does not have, such as "Stack too deep". */
export const ADVISES_IR: RegExp = /compiling with `--via-ir`/

/** Messages about instructions after Istanbul. */
const NEWER_EVM =
  /"(?:mcopy|tload|tstore|basefee|blobhash|blobbasefee|clz|prevrandao)" |-compatible VMs|EVM versions older than/
const NEEDS_ETHEREUM =
  'This source needs a group with the extension ethereum, such as that of "bcos-ts dev --ethereum"; compile for it with "bcos-ts compile --ethereum".'
const ONLY_ISTANBUL =
  'National chains have no instructions after Istanbul: change the source, or use an older release of its library.'

const REPLACEMENTS: readonly (readonly [advice: RegExp, replacement: string])[] = [
  [/Try compiling with `--via-ir`.*?Otherwise, try/g, 'Try'],
  [/ ?Hint: try compiling with `--via-ir`.*?\(Standard JSON\)\./g, ''],
  [/Either disable the Yul optimizer or do not/g, 'The optimizer is always on here, so do not'],
  [/To enable experimental mode, use the --experimental flag\./g, 'Remove the pragma.'],
]

interface Target {
  readonly suite?: SuiteName | undefined
  readonly hasEthereum?: boolean | undefined
}

/** The errors of a compiler, with remedies that exist. */
export function withOwnAdvice(reason: string, { suite, hasEthereum }: Target): string {
  const text = REPLACEMENTS.reduce((all, [advice, own]) => all.replaceAll(advice, own), reason)
  if (hasEthereum === true || !NEWER_EVM.test(text)) return text
  return `${text}\n${suite === 'guomi' ? ONLY_ISTANBUL : NEEDS_ETHEREUM}`
}
