/** A native contract that blocks the thread of its group, or ends it. In JavaScript, so that threads need no loader. */
import { existsSync, writeFileSync } from 'node:fs'
import { concatBytes } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { native } from '@bcos-ts/precompiled'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'

export const TROUBLE = '5fff'.padStart(40, '0')

const sleepingPlace = new Int32Array(new SharedArrayBuffer(4))

export const trouble = {
  name: 'Trouble',
  address: 0x5fff,
  summary: 'Blocks or ends its thread.',
  memory: 'calldata',
  unknown: 'empty',
  functions: [
    native('waitFor(string file) returns (uint256)', {
      permission: 'anybody',
      run(_, file) {
        while (!existsSync(file)) Atomics.wait(sleepingPlace, 0, 0, 10)
        return 1n
      },
    }),
    // Only once, because the transaction may be executed again.
    native('endThread(string file) returns (uint256)', {
      permission: 'anybody',
      run(_, file) {
        if (existsSync(file)) return 1n
        writeFileSync(file, '')
        return process.exit(1)
      },
    }),
  ],
}

export function troubleCall(name, file) {
  return concatBytes(selectorOf(`${name}(string)`, standardSuite), encodeAbi(['string'], [file]))
}
