import { createInterpreter } from '@bcos-ts/evm-adapter'
import { describeVirtualMachine } from '@bcos-ts/testing/compliance'

describeVirtualMachine('the interpreter', createInterpreter)
describeVirtualMachine('compiled code', (init) => createInterpreter({ ...init, compileAfter: 0 }))
