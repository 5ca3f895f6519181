/** Payments between random accounts. Their signatures are placeholders. */
import { concatBytes, EMPTY_BYTES, fromHex } from '@bcos-ts/common/internal'
import { type BenchChain, suite } from '@bcos-ts/fixtures/node/bench-chain'
import { call, codeOf, DAG_TRANSFER } from '@bcos-ts/fixtures/node/workloads'
import {
  type Address,
  encodeBytes,
  encodeInteger,
  encodeList,
  encodeSigned,
  GENESIS_DEFAULTS,
  type GenesisParameters,
  Transaction,
} from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS, EthereumTransaction } from '@bcos-ts/protocol/internal/ethereum'

export interface Payments {
  readonly name: string
  readonly genesis: GenesisParameters
  /** Creates the accounts, and returns a source of payments. */
  readonly prepare: (mine: BenchChain['mine'], accounts: number) => Promise<() => Transaction>
}

const CHAIN_ID = 7001
const BANK: Address = 'ba'.repeat(20)
const GOVERNANCE: Address = '1008'.padStart(40, '0')
const SIGNATURE = new Uint8Array(65).fill(1)
const RICH = 10n ** 12n
const BLOCK = 1000
const genesis = {
  ...GENESIS_DEFAULTS,
  groupId: 1,
  sealers: ['ab'.repeat(64)],
  epochSealerCount: 1,
  txGasLimit: 3_000_000_000,
}

let state = 1
const random = (limit: number): number => (state = (state * 48_271) % 0x7fff_ffff) % limit
const account = (index: number): Address => `${index}`.padStart(40, 'f')

function from(sender: Address, transaction: Transaction): Transaction {
  transaction.adoptVerifiedSender(sender)
  return transaction
}

function older(
  sender: Address,
  to: Address | undefined,
  data: Uint8Array,
  value = 0n,
): Transaction {
  const nonce = BigInt(random(2 ** 31))
  const fields = {
    nonce,
    gasPrice: 1n,
    gas: 1n,
    blockLimit: 500n,
    to,
    value,
    data,
    chainId: 1n,
    groupId: 1n,
    extraData: EMPTY_BYTES,
  }
  return from(sender, new Transaction(encodeSigned(fields, SIGNATURE), suite))
}

const integers = (...values: number[]) => values.map((value) => encodeInteger(value))

function withTip(sender: Address, to: Address, data: Uint8Array, nonce: number): Transaction {
  const terms = integers(CHAIN_ID, nonce, 1, 10, 100_000)
  const message = [encodeBytes(fromHex(to)), encodeInteger(0), encodeBytes(data), encodeList([])]
  const list = encodeList([...terms, ...message, ...integers(0, random(2 ** 31), 1)])
  return from(sender, new EthereumTransaction(concatBytes(Uint8Array.of(2), list), suite))
}

async function forEach(
  mine: BenchChain['mine'],
  count: number,
  make: (index: number) => Transaction,
): Promise<void> {
  for (let at = 0; at < count; at += BLOCK)
    await mine(Array.from({ length: BLOCK }, (_, i) => make(at + i)))
}

const native =
  (isToOne: boolean): Payments['prepare'] =>
  async (mine, accounts) => {
    await forEach(mine, accounts, (i) =>
      older(BANK, DAG_TRANSFER, call('userAdd(string,uint256)', `user${i}`, RICH)),
    )
    return () => {
      const names = [`user${random(accounts)}`, `user${isToOne ? 0 : random(accounts)}`]
      return older(BANK, DAG_TRANSFER, call('userTransfer(string,string,uint256)', ...names, 1n))
    }
  }

const tokens =
  (isEthereum: boolean): Payments['prepare'] =>
  async (mine, accounts) => {
    const token = (await mine([older(BANK, undefined, codeOf('Token'))])).block.receipts[0]!
      .contractAddress
    const holders = Array.from({ length: accounts }, (_, i) => account(i))
    const nonces = new Int32Array(accounts)
    await forEach(mine, accounts, (i) =>
      older(BANK, token, call('mint(address,uint256)', account(i), RICH)),
    )
    if (isEthereum) {
      await forEach(mine, accounts, (i) => older(BANK, account(i), EMPTY_BYTES, RICH))
      await mine([older(BANK, GOVERNANCE, call('grantCommitteeMember(address)', BANK))])
      await mine([older(BANK, BALANCES_ADDRESS, call('setGasPrice(uint256)', 5n))])
    }
    return () => {
      const i = random(accounts)
      const data = call('transfer(address,uint256)', holders[random(accounts)]!, 1n)
      return isEthereum
        ? withTip(holders[i]!, token, data, nonces[i]!++)
        : older(holders[i]!, token, data)
    }
  }

export const payments: readonly Payments[] = [
  { name: 'DagTransfer', genesis, prepare: native(false) },
  { name: 'ERC-20 of 2.x', genesis, prepare: tokens(false) },
  {
    name: 'ERC-20 of Ethereum, with tips',
    genesis: { ...genesis, ethereum: { chainId: CHAIN_ID, balances: [[BANK, RICH ** 2n]] } },
    prepare: tokens(true),
  },
  { name: 'all to one account', genesis, prepare: native(true) },
]
