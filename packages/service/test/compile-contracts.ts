/**
 * Compiles the contracts that the service deploys. Run as a program, it writes `src/business/shipped-data.ts`.
 * @module
 */
import { Buffer } from 'node:buffer'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { compileContract, INCLUDED_FOLDER, sourcesOfFile } from '@bcos-ts/solidity'

const OWN = join(import.meta.dirname, '../contracts/Assets.sol')
const FILES = {
  HiddenIssuer: OWN,
  PublicAsset: OWN,
  RedeemableAsset: join(OWN, '../RedeemableAsset.sol'),
  SharedContractMaker: OWN,
  Receivables: join(INCLUDED_FOLDER, 'Receivables.sol'),
  HiddenNftSale: join(INCLUDED_FOLDER, 'HiddenNftSale.sol'),
  InvoiceBook: join(import.meta.dirname, '../contracts/InvoiceBook.sol'),
  AssetLink: join(import.meta.dirname, '../contracts/AssetLink.sol'),
}

/** The ABI as JSON and the code for each suite in Base64, by the name of the contract and `abi` or the suite. */
export async function compileShipped(): Promise<Record<string, string>> {
  const data: Record<string, string> = {}
  for (const [contract, file] of Object.entries(FILES)) {
    // The OpenZeppelin beside the included contracts has an ERC-721 that only runs with the extension ethereum.
    const sources = await sourcesOfFile(
      file,
      contract === 'InvoiceBook' ? dirname(file) : INCLUDED_FOLDER,
    )
    for (const suite of ['standard', 'guomi'] as const) {
      const { abi, errors = [], code } = compileContract({ ...sources, contract, suite })
      data[`${contract} abi`] = JSON.stringify([...abi, ...errors])
      data[`${contract} ${suite}`] = Buffer.from(code).toString('base64')
    }
  }
  return data
}

if (process.argv[1] === import.meta.filename) {
  const head =
    '/** Written by `test/compile-contracts.ts`. Members find their register of receivables and their sale by this code, so that never changes. */'
  const data = JSON.stringify(await compileShipped(), undefined, 2)
  const text = `${head}\nexport const SHIPPED: Readonly<Record<string, string>> = ${data}\n`
  writeFileSync(join(import.meta.dirname, '../src/business/shipped-data.ts'), text)
}
