import { bigIntToBytes, type RandomSource } from '@bcos-ts/common'
import { readBase64, readTexts, type Texts } from '../src/texts.ts'
import contracts from '../vectors/contracts.json' with { type: 'json' }
import linkable from '../vectors/linkable.json' with { type: 'json' }
import unusual from '../vectors/unusual-groups.json' with { type: 'json' }

export const { paillier, ring } = contracts
export const linkableCases = linkable.cases

/** A call of `groupSigVerify` with the keys of its group. */
export interface GroupCase {
  readonly name: string
  readonly signature: string
  readonly message: string
  /** Position of the member who signed. */
  readonly signer?: number
  readonly openedCert?: string
  /** Random numbers of the signer, in the order in which they are taken. */
  readonly derivation?: { readonly random: Readonly<Record<string, string>> }
}

interface RecordedGroup {
  readonly name: string
  readonly gpk: string
  readonly param: string
  readonly gmsk: string
  readonly gamma: string
  readonly members: readonly { readonly gsk: string; readonly cert: string }[]
  readonly cases: readonly GroupCase[]
  readonly revocation?: {
    readonly revokedMember: number
    readonly updatedMember: number
    readonly newGpk: string
    readonly updatedGsk: string
  }
}

export const groups: readonly RecordedGroup[] = contracts.group.groups

/** Calls of `groupSigVerify` with unusual points, and the answers of the original. */
export const unusualSignatures = unusual.groups.flatMap(({ type, cases, ...group }) =>
  cases.map(({ name, isValid, signature, ...own }) => ({
    name: `type ${type}, ${name}`,
    isValid,
    claim: {
      parameters: group.parameters,
      groupKey: ('groupKey' in own ? own.groupKey : undefined) ?? group.groupKey,
      signature,
      message: unusual.message,
    },
  })),
)

/** Gives these numbers one after the other. */
export function fixedRandom(...numbers: readonly bigint[]): RandomSource {
  const rest = [...numbers]
  return { bytes: (length) => bigIntToBytes(rest.shift() ?? 0n, length) }
}

/** The texts in Base64 of a JSON object. */
export function textsIn(text: string): Texts {
  return found(readTexts(found(readBase64(text))))
}

export function found<T>(value: T | undefined): T {
  if (value === undefined) throw new Error('the vectors have no such case')
  return value
}
