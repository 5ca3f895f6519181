/**
 * The functions on which the people of a closed group vote, as their declarations say.
 * @module
 */
import type { Address } from '@bcos-ts/protocol'
import { ethereumBalances } from '../contracts/balances.ts'
import { nativeAddress } from '../framework/address.ts'
import type { NativeContract, NativeFunction } from '../framework/declaration.ts'
import { decodeArguments } from '../framework/decode-arguments.ts'
import { SELECTOR_BYTES } from '../framework/dispatch.ts'
import type { ArgumentValue, InputParameter } from '../framework/signature.ts'
import { documents } from './documents.ts'
import { groupMembers } from './group-members.ts'

/** A function whose call can be a vote. */
export interface VotedFunction extends Pick<NativeFunction, 'name' | 'selectorText'> {
  readonly contract: string
  readonly address: Address
  /** Reads call data exactly as the chain does, which also accepts encodings that other decoders read differently. */
  argumentsOf(input: Uint8Array): readonly (InputParameter & { readonly value: ArgumentValue })[]
}

/** The functions on which people vote, in the given contracts and in those that a session adds. The votes that agents cast are left out. */
export function votedFunctionsOf(builtIn: readonly NativeContract[]): readonly VotedFunction[] {
  return [...builtIn, ethereumBalances, groupMembers, documents].flatMap((contract) =>
    contract.functions
      .filter(({ administration: rule }) => rule?.inClosedGroup === 'vote' || rule?.isVotedByPeople)
      .map(({ name, selectorText, inputs }) => ({
        contract: contract.name,
        address: nativeAddress(contract.address),
        name,
        selectorText,
        argumentsOf: (input: Uint8Array) =>
          decodeArguments(inputs, input, SELECTOR_BYTES).map((value, at) => ({
            name: inputs[at]!.name,
            type: inputs[at]!.type,
            value,
          })),
      })),
  )
}
