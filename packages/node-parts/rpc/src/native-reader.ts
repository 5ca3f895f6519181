/**
 * Lets an own JSON-RPC method read a native contract, with the types of its definition.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  type AbiArgument,
  type AnyAbi,
  decodeErrorText,
  decodeResult,
  encodeArguments,
  type FunctionArguments,
  type FunctionName,
  type FunctionResult,
  itemsOf,
  namedResult,
  selectorOf,
  signatureOf,
  takes,
  type ViewsOf,
} from '@bcos-ts/protocol/internal/abi'
import { addressOfNumber } from '@bcos-ts/protocol/internal/contracts'
import type { GroupService } from '@bcos-ts/protocol/ports'
import { RpcError } from './errors.ts'
import type { Call } from './method.ts'

/** A group that can read the results of `defineContract`. */
export interface ReadingGroup extends GroupService {
  native<TAbi extends AnyAbi>(contract: {
    readonly address: number
    readonly abi: TAbi
  }): NativeReader<ViewsOf<TAbi>>
}

interface NativeReader<TAbi extends AnyAbi> {
  /** Calls a view from the zero address, in the state after the latest block. A refusal becomes the error of the method. */
  read<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<FunctionResult<TAbi, TName>>
}

export function nativeReaders(
  { suite, caller }: Call,
  group: GroupService,
): ReadingGroup['native'] {
  return ({ address, abi }) => {
    async function read(name: string, ...args: readonly AbiArgument[]): Promise<unknown> {
      const named = itemsOf(abi).filter(
        (one) => one.type === 'function' && (one.name === name || signatureOf(one) === name),
      )
      const [item, other] = named.length > 1 ? named.filter((one) => takes(one, args)) : named
      if (item === undefined || other !== undefined)
        throw new RpcError('RPC_INTERNAL', `${name} is not exactly one function of the contract`)
      const data = concatBytes(selectorOf(signatureOf(item), suite), encodeArguments(item, args))
      const request = { from: ZERO_ADDRESS, to: addressOfNumber(address), value: 0n, data }
      const { status, output } = await group.callAsync(request, caller.client)
      if (status === 0) return namedResult(item.outputs ?? [], decodeResult(item, output))
      throw new RpcError(
        'RPC_INTERNAL',
        decodeErrorText(output, suite) ?? `${name} has status ${status}`,
      )
    }
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the codec gives what the ABI says
    return { read: (...call: Parameters<typeof read>) => guarded(read(...call)) } as never
  }
}

/**
 * Guards the promise of a read, so that a method that forgets `await` fails with a message. Unguarded, the method would answer `{}`, and a
 * failed read would end the node.
 */
function guarded(reading: Promise<unknown>): Promise<unknown> {
  reading.catch(() => {})
  return Object.assign(reading, {
    toJSON(): never {
      throw new RpcError('RPC_INTERNAL', 'the method has returned a read without await')
    },
  })
}
