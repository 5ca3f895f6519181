/**
 * A source as input of a compiler that hashes with SM3.
 * @module
 */
import { to0x, toHex, utf8 } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { replaceTokens } from './scan.ts'

const ADDRESS = /^0x(?:[\da-fA-F]_?){40}$/

/** The message of a compiler whose hash of a source is not the given one. */
export const OTHER_HASH = 'Mismatch between content and supplied hash'

/** Compilers check `keccak256` with their own function, so one without SM3 refuses instead of making wrong code. */
export function sm3Source(text: string): { readonly content: string; readonly keccak256: string } {
  const content = replaceTokens(text, withSm3Checksum)
  return { content, keccak256: to0x(guomiSuite.hash(utf8(content))) }
}

/** The letter case of an address is a checksum. Such a compiler wants that of SM3; most tools write that of EIP-55. */
function withSm3Checksum(token: string): string {
  if (!ADDRESS.test(token)) return token
  const digits = token.slice(2).replaceAll('_', '')
  const lower = digits.toLowerCase()
  const [standard, national] = [standardSuite, guomiSuite].map((suite) => {
    const hash = toHex(suite.hash(utf8(lower)))
    return lower.replaceAll(/[a-f]/g, (letter, at: number) =>
      hash.charAt(at) >= '8' ? letter.toUpperCase() : letter,
    )
  })
  return digits === standard ? `0x${national}` : token
}
