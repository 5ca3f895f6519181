/**
 * The words that cannot be names in Solidity 0.4.24 to 0.8, and free names in their place.
 * @module
 */

const ALWAYS = `abstract address after anonymous as assembly bool break byte bytes case catch constant continue contract days
  default delete do else enum ether event external false final fixed for function hex hours if import in indexed inline int
  interface internal is let library mapping match memory minutes modifier new null of payable pragma private public pure
  relocatable return returns seconds static storage string struct switch throw true try type typeof ufixed uint using var view
  weeks wei while years`
const LATER = `alias apply auto calldata constructor copyof define emit gwei immutable implements macro mutable override partial
  promise reference sealed sizeof supports typedef unchecked unicode virtual`
/** The words that Solidity 0.8 accepts as names of functions, but that some compiler refuses for parameters. */
const OF_PARAMETERS = 'fallback receive finney szabo super this _'

const isIn = (words: string, word: string): boolean => words.split(/\s+/).includes(word)

/** Whether the word is a Solidity type with a size, such as `uint8`, `bytes32` or `fixed128x18`. */
function isSizedType(word: string): boolean {
  const [, kind = '', digits, decimals] =
    /^(u?int|bytes|u?fixed)([1-9]\d*)(?:x(\d+))?$/.exec(word) ?? []
  if (kind === '' || kind.endsWith('fixed') === (decimals === undefined)) return false
  const size = Number(digits)
  return kind === 'bytes'
    ? size <= 32
    : size <= 256 && size % 8 === 0 && Number(decimals ?? 0) <= 80
}

/** Whether a function or event cannot have this name, in the oldest compiler that a text is for. */
export function isReserved(kind: string, word: string, oldest: '0.4' | '0.8'): boolean {
  if (isIn(ALWAYS, word) || isSizedType(word)) return true
  const isSpecial = kind === 'event' && isIn('fallback receive', word)
  return oldest === '0.8' && (isSpecial || isIn(LATER, word))
}

/** The name, with as many `_` after it as make it free in every compiler. */
export function freeName(name: string, isTaken: (name: string) => boolean): string {
  const isFree = !isReserved('', name, '0.8') && !isIn(OF_PARAMETERS, name) && !isTaken(name)
  return isFree ? name : freeName(`${name}_`, isTaken)
}

/** Names for the parameters of one scope. A name that is free stays, as does an empty one. */
export function freeNames(wanted: readonly string[]): string[] {
  const given = new Set<string>()
  return wanted.map((name) => {
    if (name === '') return name
    const free = freeName(name, (one) => given.has(one) || (one !== name && wanted.includes(one)))
    given.add(free)
    return free
  })
}
