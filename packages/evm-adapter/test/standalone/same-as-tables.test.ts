import { fromHex } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { executeTransaction } from '@bcos-ts/executor/internal'
import { compileContracts } from '@bcos-ts/fixtures/evm-adapter/standalone/contracts'
import { ETHEREUM_ACCOUNTS } from '@bcos-ts/protocol/internal/ethereum'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { createEvm, tableAccountState } from '../../src/index.ts'
import { assembleParts } from '../../src/standalone/parts.ts'
import { emptyTables } from '../world.ts'

const { Shop, Mortal } = compileContracts('istanbul')
const SENDER = 'a1'.repeat(20)
const GAS = 5_000_000n
const NO_FEES = { maxFeePerGas: 0n, maxPriorityFeePerGas: 0n, accessList: [], authorizations: [] }

it.each(['osaka', '2.x'] as const)(
  'gives the results of accounts in tables, as a node has them, under the rules of %s',
  async (hardfork) => {
    const model = createEvm({ hardfork })
    const shop = model.deploy(Shop, [], { from: SENDER })
    const salt = new Uint8Array(32)
    const mortal = model.at(Mortal.abi, shop.read('make', [salt]) as string)
    const deployment = { to: undefined, data: fromHex(Object(Shop).evm.bytecode.object) }
    const call = fc.constantFrom<{ to: string | undefined; data: Uint8Array }>(
      ...[0, 60, 40].map((n) => ({ to: shop.address, data: shop.encode('attempt', [SENDER, n]) })),
      { to: shop.address, data: shop.encode('pay', [SENDER, 101]) },
      { to: shop.address, data: shop.encode('make', [salt]) },
      { to: mortal.address, data: mortal.encode('die') },
      { to: mortal.address, data: mortal.encode('n') },
      ...['6001600055', '6001600055fe', '600160005560016000fd', '600160005533ff', ''].map(
        (code) => ({
          to: undefined,
          data: fromHex(code),
        }),
      ),
    )
    const property = fc.property(fc.array(call, { maxLength: 20, size: 'max' }), async (calls) => {
      const evm = createEvm({ hardfork, gas: GAS })
      const suites = { suite: standardSuite, standard: standardSuite }
      const { world } = assembleParts({ hardfork, ...suites, chainId: 1337n, curves: undefined })
      const tables = await emptyTables()
      tables.skipConditionChecks()
      tables.create(ETHEREUM_ACCOUNTS, undefined)
      tables.endTransaction()
      const older = tableAccountState(standardSuite.hash)(tables)
      const accounts = hardfork === 'osaka' ? older.ofEthereum!() : older
      const ethereum = hardfork === 'osaka' ? NO_FEES : undefined
      const terms = {
        origin: SENDER,
        value: 0n,
        gas: GAS,
        gasPrice: 0n,
        isSigned: false,
        ethereum,
      }
      for (const { to, data } of [deployment, ...calls]) {
        const result = evm.send({ from: SENDER, data, ...(to !== undefined && { to }) })
        const receipt = executeTransaction(
          { ...terms, to: to?.slice(2), data },
          { ...world, tables, accounts, txGasLimit: GAS },
        )
        expect(result.status === 'success').toBe(receipt.status === 0)
        expect(result.gasUsed).toBe(Number(receipt.gasUsed))
        expect(result.logs).toHaveLength(receipt.logs.length)
        if (to !== undefined) expect(result.output).toEqual(new Uint8Array(receipt.output))
        expect(evm.getNonce(SENDER)).toBe(accounts.nonce(SENDER))
      }
    })
    await fc.assert(property, { numRuns: 25 })
  },
)
