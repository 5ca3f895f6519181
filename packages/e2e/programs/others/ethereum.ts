/** The workload `erc20` as Ethereum transactions: on geth, anvil, Hardhat and bcos-ts. */
import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { BENCH_SOURCE } from '@bcos-ts/bench/internal'
import { bytesToBigInt, concatBytes, fromHex, to0x, toHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'
import { prepareChain, startNodes } from '@bcos-ts/provision'
import { compileText } from '@bcos-ts/solidity'
import { BUILT_COMMAND } from '../../test/support/chain-kit.ts'
import { ask, LOAD, type OtherChain, until } from './load.ts'
import { NODES, portOf, type Programs, URLS } from './programs.ts'

const CHAIN_ID = 31_337n
/** About 3,000 transfers. */
const BLOCK_GAS = '0x5f5e100'
/** The base fee rises by an eighth with each full block. */
const GAS_PRICE = 10n ** 25n
const BALANCE = `0x${'f'.repeat(31)}`
const TOKENS = 1_000_000_000n
const FORKS = 'homestead eip150 eip155 eip158 byzantium constantinople petersburg istanbul berlin'

const { standard: suite } = await createNodeSuites()

class Account {
  readonly secret = randomBytes(32)
  readonly #keys = suite.keyPair(this.secret)
  readonly address = to0x(suite.address(this.#keys.publicKey))
  #nonce = 0n

  /** Parameters of `eth_sendRawTransaction`. */
  sign(to: string, data: Uint8Array, gas = 80_000n): readonly string[] {
    const fields = [
      ...[this.#nonce++, GAS_PRICE, gas].map(encodeInteger),
      ...[fromHex(to), new Uint8Array(), data].map(encodeBytes),
    ]
    const encode = (...end: readonly bigint[]) => encodeList([...fields, ...end.map(encodeInteger)])
    const signature = suite.sign(suite.hash(encode(CHAIN_ID, 0n, 0n)), this.#keys)
    const part = (at: number): bigint => bytesToBigInt(signature.subarray(at, at + 32))
    return [to0x(encode(2n * CHAIN_ID + 35n + part(64), part(0), part(32)))]
  }
}

const newAccounts = (length: number) => Array.from({ length }, () => new Account())

const callOf = (name: string, types: readonly string[], ...values: readonly AbiValue[]) =>
  concatBytes(selectorOf(`${name}(${types.join()})`, suite), encodeAbi(types, values))

/** Four sealers of geth 1.13 with Clique and a block every second. The pool holds the whole load. */
export async function startGeth(programs: Programs): Promise<OtherChain> {
  const [sealers, accounts] = [newAccounts(NODES.length), newAccounts(16)]
  const write = (name: string, text: string) => writeFileSync(join(programs.folder, name), text)
  write('genesis.json', JSON.stringify(genesisOf(sealers, accounts)))
  write('password', 'bench')
  for (const [node, { secret, address }] of sealers.entries()) {
    write('key', toHex(secret))
    write(`${node}.toml`, `[Node.P2P]\nListenAddr = "127.0.0.1:${portOf('p2p', node)}"\n`)
    const own = `--datadir node${node} --lightkdf --password password`
    programs.run(`init --datadir node${node} genesis.json`)
    programs.run(`account import ${own} key`)
    programs.start(
      `${own} --config ${node}.toml --networkid ${CHAIN_ID} --syncmode full --verbosity 2`,
      '--nodiscover --bootnodes= --nat none --netrestrict 127.0.0.0/8 --ipcdisable --authrpc.port 0',
      `--http --http.addr 127.0.0.1 --http.port ${portOf('rpc', node)} --http.api eth,admin,miner --rpc.txfeecap 0`,
      `--unlock ${address} --allow-insecure-unlock --miner.etherbase ${address} --miner.gaslimit ${Number(BLOCK_GAS)}`,
      ...['accountslots', 'globalslots', 'accountqueue', 'globalqueue'].map(
        (name) => `--txpool.${name} ${2 * LOAD.window}`,
      ),
    )
  }
  for (const [node, url] of URLS.entries()) {
    const { enode } = await until('geth', () => ask<{ enode: string }>(url, 'admin_nodeInfo', []))
    for (const other of URLS.slice(0, node)) await ask(other, 'admin_addPeer', [enode])
  }
  for (const url of URLS) {
    await until(
      'peers of geth',
      async () => (await ask<unknown[]>(url, 'admin_peers', [])).length === URLS.length - 1,
    )
  }
  for (const url of URLS) await ask(url, 'miner_start', [])
  return tokenOn(URLS, accounts)
}

function genesisOf(sealers: readonly Account[], accounts: readonly Account[]): object {
  const forks = Object.fromEntries(FORKS.split(' ').map((name) => [`${name}Block`, 0]))
  const signers = sealers.map(({ address }) => address.slice(2)).toSorted()
  return {
    config: { chainId: Number(CHAIN_ID), ...forks, clique: { period: 1, epoch: 30_000 } },
    difficulty: '1',
    gasLimit: BLOCK_GAS,
    extradata: `0x${'00'.repeat(32)}${signers.join('')}${'00'.repeat(65)}`,
    alloc: Object.fromEntries(accounts.map(({ address }) => [address, { balance: BALANCE }])),
  }
}

/** One anvil without logs, with a block every 100 ms. */
export async function startAnvil(programs: Programs): Promise<OtherChain> {
  const [accounts, url] = [newAccounts(16), URLS[0]!]
  programs.start(
    `--silent --host 127.0.0.1 --port ${portOf('rpc', 0)} --block-time 0.1 --gas-limit ${Number(BLOCK_GAS)}`,
  )
  await until('anvil', () => ask(url, 'eth_chainId', []))
  await ask(url, 'anvil_setBalance', ...accounts.map(({ address }) => [address, BALANCE]))
  return tokenOn([url], accounts)
}

/** New nodes of bcos-ts with the extension `ethereum`, and the settings of `bench`. */
export async function startOwn(
  folder: string,
  count: number,
): Promise<OtherChain & { stop(): Promise<unknown> }> {
  const { nodes } = await prepareChain({
    folder: join(folder, 'nodes'),
    command: BUILT_COMMAND,
    print: () => {},
    options: {
      hosts: [{ host: '127.0.0.1', count, agency: 'agency', groups: [1] }],
      ports: { p2p: portOf('p2p', 0), channel: portOf('p2p', count), rpc: portOf('rpc', 0) },
      ethereum: { chainId: Number(CHAIN_ID), balances: [] },
    },
  })
  await startNodes(nodes)
  const token = await tokenOn(URLS.slice(0, count), newAccounts(16))
  return { ...token, stop: () => Promise.all(nodes.map((node) => node.stop())) }
}

/** A running `hardhat node`, which then mines in intervals and logs no requests. */
export async function useHardhat(url: string): Promise<OtherChain> {
  const accounts = newAccounts(16)
  await ask(url, 'hardhat_setLoggingEnabled', [false])
  await ask(url, 'hardhat_setBalance', ...accounts.map(({ address }) => [address, BALANCE]))
  await ask(url, 'evm_setBlockGasLimit', [BLOCK_GAS])
  await ask(url, 'evm_setAutomine', [false])
  await ask(url, 'evm_setIntervalMining', [100])
  return tokenOn([url], accounts)
}

async function tokenOn(urls: readonly string[], accounts: readonly Account[]): Promise<OtherChain> {
  const [url = ''] = urls
  const method = 'eth_sendRawTransaction'
  const mine = async (params: readonly string[]) => {
    const hash = await ask(url, method, params)
    return until('a receipt', () =>
      ask<{ contractAddress: string } | null>(url, 'eth_getTransactionReceipt', [hash]),
    )
  }
  const { code } = compileText(BENCH_SOURCE, 'Token', 'standard')
  const { contractAddress: to } = await mine(accounts[0]!.sign('', code, 1_000_000n))
  await Promise.all(accounts.map((one) => mine(one.sign(to, callOf('mint', ['uint256'], TOKENS)))))
  // Clique replaces blocks, so the balances count, not the blocks that were seen.
  const spent = async (): Promise<number> => {
    const balances = await Promise.all(
      accounts.map(({ address }) =>
        ask(url, 'eth_call', [
          { to, data: to0x(callOf('balanceOf', ['address'], address)) },
          'latest',
        ]),
      ),
    )
    return balances.reduce((sum, balance) => sum + Number(TOKENS - BigInt(balance)), 0)
  }
  let known = { height: '', count: 0 }
  return {
    urls,
    method,
    paramsOf: (index) => {
      // A batch has one signer, whose transactions all go to the same node.
      const account = accounts[Math.floor(index / LOAD.batch) % accounts.length]!
      const receiver = (index % 1000).toString(16).padStart(40, 'f')
      return account.sign(to, callOf('transfer', ['address', 'uint256'], receiver, 1))
    },
    committed: async () => {
      const height = await ask(url, 'eth_blockNumber', [])
      if (height !== known.height) known = { height, count: await spent() }
      return known.count
    },
  }
}
