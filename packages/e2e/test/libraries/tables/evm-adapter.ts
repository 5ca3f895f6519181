import { fromHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { createEvm, runCode, tableAccountState } from '@bcos-ts/evm-adapter'
import { chainContracts } from '@bcos-ts/node'
import { createBlockTables } from '@bcos-ts/storage-crud'
import type { Row, Table } from '../table.ts'

/** Returns its call data. */
const ECHO = fromHex('366000600037366000f3')
const ACCOUNT = 'ab'.repeat(20)
const suites = await createNodeSuites()
const { ethereum } = chainContracts(suites)

function rowOf(number: number): Row {
  const address = `${number}`.padStart(40, '0')
  return {
    name: `contract ${number} of ethereumContracts`,
    // The zeros are lengths, a point and a number of rounds that cost no time.
    bytes: (random) => [random(213).fill(0, 0, 96).fill(1, 212)],
    runs: 1,
    call: (input) => [ethereum.gas(address, input), ethereum.run(address, input)],
  }
}

export const table: Table = {
  rows: [
    {
      name: 'runCode',
      bytes: (random) => [ECHO, random(1, 100)],
      text: 'hex',
      optional: [1],
      call: (code, data) => runCode(code, { hash: suites.standard.hash, data }),
    },
    {
      name: 'setCode of tableAccountState',
      bytes: (random) => [random(1, 100)],
      call: (code) => {
        const { hash } = suites.standard
        const tables = createBlockTables({ storage: { select: () => [] }, parentNumber: 0, hash })
        tableAccountState(hash)(tables).setCode(ACCOUNT, code)
        return () => tables.stateRoot()
      },
    },
    {
      name: 'setCode, send and simulate of Evm',
      bytes: (random) => [ECHO, random(1, 100)],
      text: 'hex',
      optional: [1],
      call: (code, data) => {
        const evm = createEvm()
        evm.setCode(ACCOUNT, code)
        const results = [evm.simulate({ to: ACCOUNT, data }), evm.send({ to: ACCOUNT, data })]
        return () => [results, evm.save()]
      },
    },
    {
      name: 'load of Evm',
      bytes: (random) => {
        const evm = createEvm()
        evm.setCode(ACCOUNT, random(1, 100))
        return [evm.save()]
      },
      call: (bytes) => {
        const evm = createEvm()
        evm.load(bytes)
        return () => evm.save()
      },
    },
    ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map(rowOf),
  ],
  withoutRow: {},
}
