import { fromHex } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { createInterpreter } from '@bcos-ts/evm-adapter'
import { withEthereumjs } from '@bcos-ts/evm-ethereumjs'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { EthereumHost, VirtualMachine } from '@bcos-ts/protocol/internal/ports'
import type { Row, Table } from '../table.ts'

/** Returns its call data, and so needs no state. */
const ECHO = fromHex('366000600037366000f3')
// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the code calls no function of its host
const HOST = {
  context: { origin: ZERO_ADDRESS, gasPrice: 0n, blockNumber: 1, gasLimit: 0n, timestamp: 0n },
  block: {
    coinbase: ZERO_ADDRESS,
    baseFee: 0n,
    blobBaseFee: 0n,
    prevRandao: 0n,
    initCodeBytesMax: 100,
  },
} as EthereumHost
const MESSAGE = {
  kind: 'call',
  isStatic: false,
  depth: 0,
  gas: 100_000,
  sender: ZERO_ADDRESS,
  recipient: ZERO_ADDRESS,
  codeAddress: ZERO_ADDRESS,
  value: 0n,
} as const

function rowOf(name: string, machine: VirtualMachine): Row {
  return {
    name: `a frame of ${name}`,
    bytes: (random) => [ECHO, random(1, 100)],
    call: (bytes, data) =>
      machine.ofEthereum!()
        .start({ bytes }, { ...MESSAGE, data }, HOST)
        .run(),
  }
}

const interpreter = createInterpreter({ hash: standardSuite.hash })

export const table: Table = {
  rows: [
    rowOf('the interpreter', interpreter),
    rowOf('withEthereumjs', withEthereumjs(interpreter)),
  ],
  withoutRow: {},
}
