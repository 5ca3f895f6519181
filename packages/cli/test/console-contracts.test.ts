// @module-tag system
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import { ContractFolder } from '@bcos-ts/console/internal'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { typeAt } from '@bcos-ts/fixtures/cli/screen'
import { type DevNode, type MemoryChain, startDevNode, startMemoryChain } from '@bcos-ts/node'
import { Client, createEvidence, httpTransport } from '@bcos-ts/sdk'
import { COMPILERS } from '@bcos-ts/solidity/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

let chain: DevNode
let guomi: DevNode
let folder: string

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-contracts-'))
  mkdirSync(join(folder, 'contracts'))
  for (const [name, text] of Object.entries(CONTRACTS)) {
    writeFileSync(join(folder, 'contracts', `${name}.sol`), text)
  }
  // Each console would load the compilers again on its thread. Now it finds their output in the cache of the run.
  const contracts = new ContractFolder(join(folder, 'contracts'))
  for (const name of [...Object.keys(CONTRACTS), 'HelloWorld']) await contracts.find(name)
  for (const name of ['Store', 'Linked', 'Bank']) await contracts.find(name, { suite: 'guomi' })
  chain = await startDevNode({ port: 0 })
  guomi = await startDevNode({ port: 0, isGuomi: true })
})

afterAll(async () => {
  await Promise.all([chain.stop(), guomi.stop()])
  rmSync(folder, { recursive: true })
})

const CONTRACTS = {
  Texts: `pragma solidity ^0.6.10; pragma experimental ABIEncoderV2;
    contract Texts {
      struct Card { string name; uint256 points; }
      event Told(Card one, uint256);
      function size(string memory text) public pure returns (uint256) { return bytes(text).length; }
      function tell(Card memory one) public { emit Told(one, 5); }
    }`,
  Store: `pragma solidity ^0.8.0; contract Store { uint public count; function put(uint n) public { count = n; } }`,
  Front: `pragma solidity ^0.8.0; contract Front {
      uint256 private first; address private behind;
      function point(address to) public { behind = to; }
      fallback() external { address to = behind; assembly {
        calldatacopy(0, 0, calldatasize())
        let ok := delegatecall(gas(), to, 0, calldatasize(), 0, 0)
        returndatacopy(0, 0, returndatasize())
        switch ok case 0 { revert(0, returndatasize()) } default { return(0, returndatasize()) }
      } }
    }`,
  Linked: `pragma solidity ^0.8.0;
    library Sets { struct Set { uint256[] items; }
      function add(Set storage set, uint256 item) public returns (uint256) { set.items.push(item); return set.items.length; } }
    library Sums { function twice(uint256 a) public pure returns (uint256) { return 2 * a; } }
    contract Linked { Sets.Set private set; uint256 public start;
      constructor(uint256 first) { start = Sums.twice(first); Sets.add(set, first); }
      function add(uint256 item) public returns (uint256) { return Sets.add(set, Sums.twice(item)); } }
    contract Other { function f() public pure returns (uint256) { return Sums.twice(2); } }`,
  Bank: `pragma solidity ^0.8.0;
    error Low(uint256 needed, uint256 there);
    contract Safe { function open() public pure { revert Low(2, 1); } }
    contract Bank { Safe private safe = new Safe();
      function take(uint256 n) public pure returns (uint256) { if (n > 3) revert Low({needed: n, there: 3}); return 3 - n; }
      function open() public view { safe.open(); }
      function half(uint256 n) public returns (uint256) { safe = safe; return 1 / n; } }`,
}

interface Results {
  readonly exitCode: number
  // oxlint-disable-next-line typescript/no-explicit-any -- each command has data of its own
  readonly results: readonly any[]
  readonly err: string
}

/** Runs commands of one line each; their results or errors as data. */
async function run(url: string, ...commands: readonly string[]): Promise<Results> {
  const places = ['--state', 'state', '--accounts', 'account', '--contracts', 'contracts']
  const paths = places.map((one, index) => (index % 2 === 0 ? one : join(folder, one)))
  const given = commands.flatMap((command) => ['-c', command])
  const { exitCode, out, err } = await bcosTs(
    ['console', '--url', url, '--json', '--keep-going', ...paths, ...given],
    { isTty: true },
  )
  const lines = out.trimEnd().split('\n')
  const results = lines.map((line) => {
    const { result, error } = JSON.parse(line)
    return result ?? error.message
  })
  return { exitCode, results, err }
}

it('replaceTransaction gives the receipt of a committed transaction, and executes nothing twice', async () => {
  const [deployed] = (await run(guomi.url, 'deploy Store')).results
  const client = new Client({ transport: httpTransport({ url: guomi.url }) })
  const { transactionHash } = deployed
  const raw = (await createEvidence(client, transactionHash)).block.transaction
  const height = await client.getBlockNumber()
  const { results } = await run(guomi.url, `replaceTransaction ${raw}`, `resendTransaction ${raw}`)
  expect(results).toMatchObject([{ transactionHash }, { transactionHash }])
  expect(await client.getBlockNumber()).toBe(height)
})

describe('contracts in the console', () => {
  it('take empty text, and show structs by name in events', async () => {
    const { results } = await run(
      chain.url,
      'deploy Texts',
      'call Texts latest size ""',
      'call Texts latest tell {"name":"Ann","points":"5"}',
    )
    expect(results[1].returnValues).toEqual(['0'])
    expect(results[2].eventLogs).toEqual([{ Told: { one: { name: 'Ann', points: '5' }, 1: '5' } }])
  })

  it('are called as Solidity writes calls, and list their errors', async () => {
    const { results } = await run(
      chain.url,
      'deploy Texts; call Texts latest size("a, b"); call Texts latest size(string) "a"',
      'call Texts latest size(uint256); listAbi Bank',
    )
    expect([results[1].returnValues, results[2].returnValues]).toEqual([['4'], ['1']])
    expect(results[3]).toMatch(/no function size\(uint256\); there are/)
    expect(results[4].errorList).toMatchObject([{ signature: 'Low(uint256,uint256)' }])
  })

  it('are called through a proxy by the name of the contract behind it', async () => {
    const { results } = await run(chain.url, 'deploy Store', 'deploy Front')
    const [store, front] = results.map(({ contractAddress }) => contractAddress)
    const called = await run(
      chain.url,
      `call Front ${front} point ${store}`,
      `call Store ${front} put 7; call Store ${front} count; call Store ${store} count`,
    )
    expect(called.exitCode).toBe(0)
    expect(called.results.slice(2).map(({ returnValues }) => returnValues)).toEqual([['7'], ['0']])
  })

  it('are known by their address when they are a part of every node', async () => {
    const owner = join(folder, 'owner.key')
    writeFileSync(owner, toHex(chain.accounts[0]!.secretKey))
    const {
      results: [, ...results],
    } = await run(
      chain.url,
      `loadAccount ${owner}`,
      'call Config 0x1000 setValueByKey tx_count_limit 700; getSystemConfigByKey tx_count_limit',
      'call Crypto 0x5006 sm3 abc',
    )
    expect([results[0].returnValues, results[1]]).toEqual([['1'], '700'])
    expect(results[2].returnValues).toEqual([expect.stringMatching(/^0x66c7f0f4/)])
  })

  it('have their libraries deployed first, once', async () => {
    const { results, exitCode } = await run(
      chain.url,
      'deploy Linked 5; call Linked latest start; call Linked latest add 3; deploy Linked 6',
      'getDeployLog 10',
    )
    expect(exitCode, JSON.stringify(results)).toBe(0)
    const address = expect.stringMatching(/^0x[0-9a-f]{40}$/)
    expect(results[0].libraries).toEqual({ Sets: address, Sums: address })
    expect([results[1].returnValues, results[2].returnValues]).toEqual([['10'], ['2']])
    expect(results[3].libraries).toEqual(results[0].libraries)
    const names = results[4].map(({ contract }: { contract: string }) => contract)
    expect(names.filter((name: string) => name === 'Sets' || name === 'Sums')).toHaveLength(2)
  })

  it('fail with the errors that their sources declare, on every chain', async () => {
    for (const { url } of [chain, guomi]) {
      const { results } = await run(
        url,
        'deploy Bank; call Bank latest take 5; call Bank latest open; call Bank latest half 0',
      )
      expect(results.slice(1)).toEqual([
        expect.stringMatching(/failed: Low\(needed: 5, there: 3\) \(status 22\)/),
        expect.stringMatching(/failed: Low\(needed: 2, there: 1\) \(status 22\)/),
        expect.stringMatching(/failed: a division or modulo by zero \(panic 0x12\) \(status 22\)/),
      ])
    }
  })

  it('work with libraries on a chain with SM3', async () => {
    const { results } = await run(guomi.url, 'deploy Linked 5; call Linked latest add 3')
    expect(results[1].returnValues).toEqual(['2'])
  })
})

describe('decodeTransaction', () => {
  const decode = async (hash: string, contract = '') => {
    const { results } = await run(chain.url, `decodeTransaction ${hash} ${contract}`)
    return results[0]
  }

  it('names function, arguments, results and events of a call', async () => {
    const { results } = await run(
      chain.url,
      'deploy HelloWorld; call HelloWorld latest set "a b"; deploy Bank; call Bank latest half 0',
    )
    const [deployed, set, , failed] = results
    const { contractAddress, transactionHash } = deployed
    expect(await decode(set.transactionHash)).toMatchObject({
      contract: contractAddress,
      function: 'set(string)',
      arguments: { next: 'a b' },
      transactionStatus: '0x0',
      eventLogs: [{ Changed: { text: 'a b' } }],
    })
    expect(await decode(transactionHash)).toMatchObject({ deployedContract: contractAddress })
    const [, hash = ''] = /transaction (0x[0-9a-f]{64}) failed/.exec(failed) ?? []
    expect(await decode(hash)).toMatchObject({
      function: 'half(uint256)',
      arguments: { n: '0' },
      transactionStatus: expect.stringContaining('0x16'),
      error: 'a division or modulo by zero (panic 0x12)',
    })
    expect(await decode(set.transactionHash, 'Texts')).toMatch(
      /are of no function of this contract/,
    )
  })

  it('knows the arguments of constructors, and native contracts', async () => {
    const { results } = await run(
      chain.url,
      'deploy Linked 7; setSystemConfigByKey tx_count_limit 500',
    )
    expect(await decode(results[0].transactionHash)).toMatchObject({ arguments: { first: '7' } })
    expect(await decode(results[1].transactionHash)).toMatchObject({
      function: 'setValueByKey(string,string)',
      arguments: { key: 'tx_count_limit', value: '500' },
    })
  })
})

describe('compiling', () => {
  it('is shown to a person while it goes on, and to nobody else', async () => {
    const steps = [
      [/\[group:1\]> /, 'deploy HelloWorld\r'],
      [/contract address: /, ''],
      [/\[group:1\]> /, 'quit\r'],
    ] as const
    const { shown } = await typeAt({ url: chain.url, folder }, steps)
    const erased = '\r\u001b[K'
    expect(shown.split(erased)).toContainEqual(
      expect.stringMatching(/^compiling HelloWorld.sol with Solidity [\d.]+$/),
    )
    const quiet = await run(chain.url, 'deploy HelloWorld')
    expect(quiet.err).toBe('')
    const places = ['--state', join(folder, 'state'), '--accounts', join(folder, 'account')]
    const args = ['console', '--url', chain.url, ...places, '-c', 'deploy HelloWorld']
    expect(await bcosTs(args)).toMatchObject({ exitCode: 0, err: '' })
  })
})

describe('a group that loses a sealer', () => {
  let group: MemoryChain

  beforeAll(async () => {
    const nodes = mkdtempSync(join(tmpdir(), 'bcos-ts-sealers-'))
    group = await startMemoryChain({ folder: nodes, size: 4, isGuomi: false })
  })

  afterAll(async () => group.stop())

  it('is asked about at a terminal, and not in a script', { tags: 'long' }, async () => {
    const [url = ''] = group.urls
    const { results } = await run(url, 'getSealerList; getPeers')
    const sealers: readonly string[] = results[0]
    const peers: readonly { readonly NodeID: string }[] = results[1]
    const others = peers.map(({ NodeID }) => NodeID)
    const [first, second] = others
    const own = sealers.find((id) => !others.includes(id))
    const warning = /removeNode: the group will have 3 sealers and tolerate no failure \(now 1\)/
    const { shown } = await typeAt({ url, folder }, [
      [/\[group:1\]> /, `removeNode ${first}\r`],
      [warning, ''],
      [/Go on\? \[y\/N\] /, '\r'],
      [/Nothing was changed\.[^]*\[group:1\]> /, `removeNode ${first}\r`],
      [/Go on\? \[y\/N\] /, 'y\r'],
      [/"code": 1[^]*\[group:1\]> /, 'quit\r'],
    ])
    expect(shown.match(/Go on/g)).toHaveLength(2)
    const script = await run(url, `addObserver ${second}; getSealerList`)
    expect(script.err).toMatch(/addObserver: the group will have 2 sealers and tolerate no failure/)
    expect(script.results[1]).toHaveLength(2)
    const ownRemoved = await run(url, `removeNode ${own}`)
    expect(ownRemoved.results[0]).toMatchObject({ code: 1, msg: 'success' })
  })
})

it('the page about the console names the compilers on board', () => {
  const page = readFileSync(
    join(import.meta.dirname, '../../../docs/reference/compilers-and-keys.md'),
    'utf8',
  )
  for (const { version } of COMPILERS) expect(page).toContain(version)
})
