/**
 * Runs one call of a defined function: checks the kind of the call, decodes, and encodes. The messages are part of
 * receipts: never change a released one.
 * @module
 */
import { assert } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { signatureOf } from '@bcos-ts/protocol/abi'
import { assertGas, assertSynchronous } from '../custom/check-values.ts'
import { failureOf, Mistake } from '../custom/mistake.ts'
import type { NativeFrame, NativeFunction } from '../framework/declaration.ts'
import { isFatal, refuse } from '../framework/refusal.ts'
import { Codec } from './codec.ts'
import type { EventCodec } from './events.ts'
import { chargeGas, countStep, GAS, withWorkLimit } from './meter.ts'
import type { FunctionItem } from './parse.ts'
import type { Access, StateVariable } from './state.ts'

/** What the functions of a contract share. */
export interface ContractParts {
  readonly name: string
  readonly address: Address
  readonly variables: readonly StateVariable[]
  readonly events: ReadonlyMap<string, EventCodec>
}

/** A `FunctionDefinition` without the types that follow from its signature. */
export interface UntypedFunction {
  readonly run: (call: object, ...args: unknown[]) => unknown
  readonly criticalFields?: (...args: unknown[]) => readonly unknown[]
  readonly allowsDelegatedCalls?: boolean
  readonly allowsStaticWrites?: boolean
}

export function definedFunction(
  contract: ContractParts,
  abi: FunctionItem,
  definition: UntypedFunction,
): NativeFunction {
  const { run, criticalFields, allowsDelegatedCalls, allowsStaticWrites } = definition
  const place = `${contract.name}.${abi.name}`
  const inputs = new Codec(abi.inputs)
  const outputs = new Codec(abi.outputs)

  function answer(frame: NativeFrame, data: Uint8Array, access: Access): Uint8Array {
    if (frame.isDelegated === true && allowsDelegatedCalls !== true)
      refuse(`${place} refuses DELEGATECALL and CALLCODE: call it directly`)
    countStep(frame, data.length)
    const args =
      inputs.decode(data) ?? refuse(`the arguments of ${place} do not fit ${inputs.text}`)
    const result = run(callOf(contract, access), ...args)
    assertSynchronous(result)
    const count = abi.outputs.length
    const output = outputs.encode(count > 1 ? result : [result].slice(0, count))
    if (output === undefined)
      throw new Mistake(`returned a result that does not fit ${outputs.text}`)
    countStep(frame, output.length)
    return output
  }

  function keysOf(data: unknown): readonly string[] {
    try {
      const args = data instanceof Uint8Array ? inputs.decode(data) : undefined
      const keys = args === undefined ? [] : criticalFields!(...args)
      assertSynchronous(keys)
      return keys.map(String)
    } catch (error) {
      if (isFatal(error)) throw error
      return ['']
    }
  }

  return {
    name: abi.name,
    abi,
    inputs: [],
    outputs: [],
    mutability: abi.stateMutability,
    selectorText: signatureOf(abi),
    isCallable: true,
    permission: undefined,
    charges: [],
    criticalFields: criticalFields && (([data]) => keysOf(data)),
    run(given, [data]) {
      assert(data instanceof Uint8Array, 'a function with an ABI gets its data')
      const frame = withWorkLimit(given)
      let isRunning = true
      const toRead = (): NativeFrame => {
        if (!isRunning) throw new Mistake('used its state after it had returned')
        return frame
      }
      const toWrite = (): NativeFrame => {
        if (abi.constant === true) throw new Mistake(`is ${abi.stateMutability}, but writes`)
        if (frame.isStatic === true && allowsStaticWrites !== true)
          refuse(`${place} cannot write in a static call`)
        return toRead()
      }
      try {
        return answer(frame, data, { toRead, toWrite })
      } catch (error) {
        // The node may use another copy of this package, which does not know this class `Mistake`.
        throw failureOf(error, place)
      } finally {
        isRunning = false
      }
    },
  }
}

function callOf(contract: ContractParts, access: Access): object {
  const frame = access.toRead()
  return {
    state: Object.fromEntries(contract.variables.map((one) => [one.name, one.open(access)])),
    sender: `0x${frame.sender}`,
    origin: `0x${frame.origin}`,
    timestamp: frame.timestamp ?? 0n,
    blockNumber: BigInt(frame.blockNumber),
    isDelegated: frame.isDelegated === true,
    isStatic: frame.isStatic === true,
    suite: frame.suite,
    charge(gas: number | bigint) {
      assertGas(Number(gas))
      chargeGas(access.toRead(), Number(gas))
    },
    emit: (name: string, ...values: unknown[]) => emit(contract, access.toWrite(), name, values),
  }
}

function emit(
  { address, events }: ContractParts,
  frame: NativeFrame,
  name: string,
  values: readonly unknown[],
): void {
  const event = events.get(name)
  if (event === undefined) throw new Mistake('emitted an event that it does not declare')
  const log = event.encode(values, frame.suite)
  if (log === undefined) throw new Mistake(`emitted values that do not fit ${event.signature}`)
  const { topics, data, bytes } = log
  countStep(frame, bytes)
  frame.gas.add(GAS.log + GAS.topic * topics.length + GAS.loggedByte * bytes)
  frame.emitLog?.({ address, topics, data })
}
