/**
 * Types of transactions for a benchmark.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { Address } from '@bcos-ts/protocol'
import { encodeAbi, encodeCall, selectorOf } from '@bcos-ts/protocol/abi'
import { NativeAddress, Tables } from '@bcos-ts/sdk'
import { deploy, itemOf } from './deploy.ts'
import { LARGE_WORKLOADS } from './large-workloads.ts'
import type { BenchCall, Workload, WorkloadSetup } from './workload-types.ts'

const USERS = 1000
const RICH = 1_000_000_000n
const HUNDRED = 100

/** The workloads that run on every chain of 2.x, in the order of the help. */
export const WORKLOADS: readonly Workload[] = [
  {
    name: 'transfer',
    description: 'native contract DagTransfer (0x5002), between 1000 users',
    prepare: async (setup) => {
      const { suite, sendAll } = setup
      const save = plainCall(
        NativeAddress.dagTransfer,
        'userSave(string,uint256)',
        ['string', 'uint256'],
        suite,
      )
      await sendAll(range(USERS).map((user) => save([userName(user), RICH])))
      return between(setup, NativeAddress.dagTransfer, 'userTransfer(string,string,uint256)')
    },
  },
  {
    name: 'hello',
    description: 'Solidity HelloWorld.set(string)',
    prepare: async (setup) => {
      const { abi, address } = await deploy('HelloWorld', setup)
      const item = itemOf(abi, 'set')
      return (index) => ({
        to: address,
        data: encodeCall(item, [`name ${index}`], setup.suite),
      })
    },
  },
  {
    name: 'erc20',
    description: 'Solidity token transfer(address,uint256) with its event',
    prepare: async (setup) => {
      const { accounts, suite } = setup
      const { abi, address } = await deploy('Token', setup)
      const mint = encodeCall(itemOf(abi, 'mint'), [RICH], suite)
      await setup.sendAll(accounts.map(() => ({ to: address, data: mint })))
      const transfer = itemOf(abi, 'transfer')
      return (index) => {
        const to = (index % USERS).toString(16).padStart(40, 'f')
        return { to: address, data: encodeCall(transfer, [to, 1n], suite) }
      }
    },
  },
  {
    name: 'parallel',
    description: 'Solidity transfer registered as parallel, between 1000 users (--conflicts)',
    prepare: async (setup) => {
      const { suite } = setup
      const { abi, address } = await deploy('ParallelTransfer', setup)
      const set = itemOf(abi, 'set')
      await setup.sendAll(
        range(USERS).map((user) => ({
          to: address,
          data: encodeCall(set, [userName(user), RICH], suite),
        })),
      )
      return between(setup, address, 'transfer(string,string,uint256)')
    },
  },
  {
    name: 'table',
    description: 'insert of one row into a table, by the CRUD contract (0x1002)',
    prepare: async ({ client, accounts, suite, label }) => {
      const [account] = accounts
      if (account === undefined) throw new RangeError('a bench has an account')
      const table = `t_bench_${label}`
      await new Tables(client, account).create(table, 'id', ['item', 'price'])
      const types = ['string', 'string', 'string', 'string']
      const insert = plainCall(
        NativeAddress.crud,
        'insert(string,string,string,string)',
        types,
        suite,
      )
      // Only its creator writes a table.
      return (index) => ({
        ...insert([
          table,
          `key ${index}`,
          JSON.stringify({ item: 'apple', price: `${index}` }),
          '',
        ]),
        account,
      })
    },
  },
  ...LARGE_WORKLOADS,
]

const range = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i)

const userName = (index: number): string => `user${index}`

function plainCall(
  to: Address,
  signature: string,
  types: readonly string[],
  suite: CryptoSuite,
): (values: readonly (string | bigint)[]) => BenchCall {
  const selector = selectorOf(signature, suite)
  return (values) => ({ to, data: concatBytes(selector, encodeAbi(types, values)) })
}

/** Transfers from the first half of the users to the second. Conflicting calls share one receiver. */
function between(
  { suite, conflicts }: WorkloadSetup,
  to: Address,
  signature: string,
): (index: number) => BenchCall {
  const transfer = plainCall(to, signature, ['string', 'string', 'uint256'], suite)
  const half = USERS / 2
  return (index) => {
    const sender = index % half
    const isConflicting = index % HUNDRED < conflicts * HUNDRED
    const receiver = half + (isConflicting ? 0 : sender)
    return transfer([userName(sender), userName(receiver), 1n])
  }
}
