/** The interfaces and ABIs that `@bcos-ts/solidity` ships. `vitest -u` writes them. */
import { join } from 'node:path'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { nativeCrypto } from '@bcos-ts/fixtures/precompiled/world'
import { createPrivacyVerifier, createHiddenTransferVerifier } from '@bcos-ts/privacy'
import { expect, it } from 'vitest'
import { contractsOfExtensions } from '../src/built-in.ts'
import { tableObjects } from '../src/contracts/table-objects.ts'
import {
  abiOf,
  builtInContracts,
  hiddenTransferContracts,
  interfacesOf,
  nativeAddress,
} from '../src/index.ts'

const all = [
  ...contractsOfExtensions,
  ...builtInContracts(nativeCrypto(), createPrivacyVerifier()),
  ...hiddenTransferContracts(createHiddenTransferVerifier()),
  ...tableObjects,
].filter((table) => abiOf(table).length > 0)

it('has the interfaces of all native contracts', async () => {
  await expect(interfacesOf(...all)).toMatchFileSnapshot(
    join(folderOf('solidity'), 'native/NativeContracts.sol'),
  )
})

it('has their addresses and ABIs', async () => {
  const entries = all.map((table) => {
    const address =
      'address' in table ? `"address": "0x${nativeAddress(Number(table.address))}", ` : ''
    const items = abiOf(table).map((item) => `    ${JSON.stringify(item)}`)
    return `  "${table.name}": { ${address}"abi": [\n${items.join(',\n')}\n  ] }`
  })
  await expect(`{\n${entries.join(',\n')}\n}\n`).toMatchFileSnapshot(
    join(folderOf('solidity'), 'native/native-contracts.json'),
  )
})
