/**
 * Successors 0x4012 (protocol/ownership §4). The executor itself carries out a valid `callAs`, because a native contract
 * cannot call others. So only a refused call reaches the function here, which says why.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { type Address, type CryptoSuite, rightsKey, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { NativeNumber, SUCCESSOR_CALL } from '@bcos-ts/protocol/internal/contracts'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import {
  actingAccount,
  ownershipOf,
  presentMember,
  type ReadConfig,
  REPLACED_MEMBERS_KEY,
  retirementOf,
} from '@bcos-ts/protocol/internal/groups'
import type { SuccessorCall } from '@bcos-ts/protocol/internal/ports'
import { builtIn } from '../framework/built-in-function.ts'
import type { NativeContract } from '../framework/declaration.ts'
import { readArgument } from '../framework/decode-arguments.ts'
import { argumentBytes, SELECTOR_BYTES } from '../framework/dispatch.ts'
import { refuse } from '../framework/refusal.ts'
import { committedValues } from '../ownership.ts'
import { rightsIn } from './stored.ts'

const WORD = 32

/**
 * The account that may call in the name of this one. The last successor acts only while the present key of the owner has registered it.
 * Otherwise another member could keep a stolen successor in power, or one that the thief of a root key has named.
 */
function actorOf(account: Address, config: ReadConfig): Address | undefined {
  const acting = actingAccount(account, config)
  const { owner } = ownershipOf(account, config)
  if (acting === account || acting === undefined || owner === undefined) return acting
  const member = presentMember(owner, config(REPLACED_MEMBERS_KEY))
  const right = rightsIn(config(rightsKey(acting)) ?? '').get(member) ?? 'none'
  return acting === member || right !== 'none' ? acting : undefined
}

/** The call in these data, if the signer is the successor of its account. */
export function successorCallIn(
  input: Uint8Array,
  signer: Address,
  { suite, config }: { readonly suite: CryptoSuite; readonly config: ReadConfig },
): SuccessorCall | undefined {
  if (!equalBytes(input.subarray(0, SELECTOR_BYTES), selectorOf(SUCCESSOR_CALL, suite)))
    return undefined
  const [account, to, value, data] = (['address', 'address', 'uint256', 'bytes'] as const).map(
    (type, index) => readArgument(type, argumentBytes(input), WORD * index),
  )
  if (typeof account !== 'string' || typeof to !== 'string') return undefined
  if (typeof value !== 'bigint' || !(data instanceof Uint8Array)) return undefined
  // Documents belong to members. The retired address may be that of a node, in whose name nobody else may give receipts.
  if (to === DOCUMENTS_ADDRESS) return undefined
  const isSuccessor = account !== signer && actorOf(account, config) === signer
  return isSuccessor ? { account, to, value, data } : undefined
}

export const successors: NativeContract = {
  name: 'Successors',
  address: NativeNumber.successors,
  extension: ['closed_group', 'ownership'],
  summary: 'Lets the successor of a retired account call in its name.',
  memory: 'calldata',
  unknown: (): number => refuse('There is no such function.'),
  events: ['CalledAs(address indexed account, address indexed successor)'],
  functions: [
    builtIn('callAs(address account, address to, uint256 value, bytes data)', {
      administers: false,
      permission: 'the successor of the account, in a transaction of its own',
      run({ tables }, account, to) {
        if (to === DOCUMENTS_ADDRESS) refuse('A successor calls Documents with its own account.')
        const retirement = retirementOf(account, committedValues(tables))
        if (retirement === undefined) refuse(`The account 0x${account} is not retired.`)
        refuse(
          `${retirement} Only that one calls in its name, directly, without a value, and while the owner has registered it.`,
        )
      },
    }),
    builtIn('actingAccount(address account) view returns (address)', {
      run: ({ tables }, account) => actorOf(account, committedValues(tables)) ?? ZERO_ADDRESS,
    }),
  ],
}
