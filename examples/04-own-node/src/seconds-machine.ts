import { createInterpreter, type InterpreterInit } from '@bcos-ts/evm-adapter'
import type { VirtualMachine, VmHost } from '@bcos-ts/protocol/ports'

/** The interpreter of bcos-ts, but `block.timestamp` is in seconds, as on Ethereum. */
export function secondsMachine(chain: InterpreterInit): VirtualMachine {
  const interpreter = createInterpreter(chain)
  return {
    name: 'seconds',
    start: (code, message, host) => interpreter.start(code, message, inSeconds(host)),
  }
}

function inSeconds(host: VmHost): VmHost {
  const context = { ...host.context, timestamp: host.context.timestamp / 1000n }
  return new Proxy(host, {
    get(target, name) {
      const member: unknown = name === 'context' ? context : Reflect.get(target, name)
      return typeof member === 'function' ? member.bind(target) : member
    },
  })
}
