/** A native contract that blocks the thread of its group, or ends it. In JavaScript, so that threads need no loader. */
import { spawnSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { concatBytes } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { native } from '@bcos-ts/precompiled'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'

export const TROUBLE = '5fff'.padStart(40, '0')

/** Waits for a file. A wait for another process cannot be interrupted, as a loop in the contract would be. */
const WAIT = `setInterval(() => fs.existsSync(process.argv[1]) && process.exit(), 10); setTimeout(process.exit, 300_000)`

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
        if (!existsSync(file)) spawnSync(process.execPath, ['-e', WAIT, file], { stdio: 'ignore' })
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
