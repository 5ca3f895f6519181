import { standardSuite } from '@bcos-ts/crypto'
import { createInterpreter } from '@bcos-ts/evm-adapter'
import { withEthereumjs } from '@bcos-ts/evm-ethereumjs'
import { describeEthereumMachine } from '@bcos-ts/testing/compliance'

const { hash } = standardSuite
const machines = [
  ['the interpreter', createInterpreter({ hash, compileAfter: Infinity })],
  ['compiled code', createInterpreter({ hash, compileAfter: 0 })],
  ['ethereumjs', withEthereumjs(createInterpreter({ hash }))],
] as const

for (const [name, machine] of machines) describeEthereumMachine(name, machine.ofEthereum!())
