import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { createHiddenTransferVerifier } from '@bcos-ts/privacy'
import { compileText } from '@bcos-ts/solidity'
import { describe, expect, it } from 'vitest'

describe('the vault', () => {
  it('has the code that stored chains know', () => {
    const { settlement } = createHiddenTransferVerifier()
    expect(['standard', 'guomi'].map((name) => toHex(suite.hash(settlement!.vaultCode(name)))))
      .toMatchInlineSnapshot(`
      [
        "d8d0d56b135ae427fc1783da16f6334fe7074f3617b8c569deb5d8f8c074bca5",
        "866ebb5a2b455829211095cc556f8137cd29ed03d243f8ce218bc0591d386b50",
      ]
    `)
  })

  it('has the code of its source', { tags: 'long' }, () => {
    const source = readFileSync(join(folderOf('privacy'), 'contracts/HiddenVault.sol'), 'utf8')
    for (const name of ['standard', 'guomi'] as const)
      expect(toHex(compileText(source, 'HiddenVault', name).code)).toBe(
        toHex(createHiddenTransferVerifier().settlement!.vaultCode(name)),
      )
  })
})
