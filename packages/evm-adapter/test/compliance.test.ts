import { createInterpreter } from '@bcos-ts/evm-adapter'
import { describeVirtualMachine } from '@bcos-ts/testing/compliance'

describeVirtualMachine('the interpreter', createInterpreter)
describeVirtualMachine('compiled code', (init) => createInterpreter({ ...init, compileAfter: 0 }))

describeVirtualMachine(
  'the interpreter on a host that has only the deprecated `patience`',
  (init) => {
    const machine = createInterpreter(init)
    return {
      name: machine.name,
      start: (code, message, { deadline, ...host }) => {
        const patience = deadline && { gas: deadline.gas, ask: () => deadline.check() }
        return machine.start(code, message, { ...host, patience })
      },
    }
  },
)
