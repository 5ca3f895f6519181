/** The events of a proxy whose second version has changed them. */
import type { SuiteName } from '@bcos-ts/crypto'
import { compileText } from '@bcos-ts/solidity'
import { beforeAll, describe, expect, it } from 'vitest'
import {
  type Abi,
  type Client,
  Contract,
  type ContractEvent,
  type ResumableEvent,
  type UndecodedLogError,
} from '../src/index.ts'
import { webSocketTransport } from '../src/websocket.ts'
import { devChain, SUITES } from './dev-chain.ts'
import { clientOf } from './support.ts'

const SOURCE = `
pragma solidity ^0.8.0;
contract Proxy {
  address implementation;
  function point(address to) public { implementation = to; }
  fallback(bytes calldata input) external returns (bytes memory output) { (, output) = implementation.delegatecall(input); }
}
contract V1 {
  struct Lot { string product; uint64 grams; }
  event Weighed(uint256 lot, uint256 grams);
  event Named(string name, uint256 indexed lot);
  event Shipped(uint256 lot);
  event Swapped(uint256 indexed from, uint256 to);
  function run(uint256 lot) public { emit Weighed(lot, 500); emit Named("apple", lot); emit Shipped(lot); }
  function swap() public { emit Swapped(1, 2); }
  function first() public pure returns (Lot memory) { return Lot("apple", 500); }
}
contract V2 {
  struct Lot { string product; uint64 grams; uint8 grade; }
  event Weighed(uint256 indexed lot, uint256 grams);
  event Named(string indexed name, uint256 lot);
  event Shipped(uint256 lot, uint256 truck);
  event Swapped(uint256 from, uint256 indexed to);
  event Hidden(uint256 lot) anonymous;
  function run(uint256 lot) public { emit Weighed(lot, 600); emit Named("apple", lot); emit Shipped(lot, 70); }
  function swap() public { emit Swapped(1, 2); emit Hidden(1); }
  function first() public pure returns (Lot memory) { return Lot("apple", 500, 3); }
}`

const TRANSPORTS = ['http', 'websocket']
const compiled = (suite: SuiteName) => ({
  proxy: compileText(SOURCE, 'Proxy', suite),
  v1: compileText(SOURCE, 'V1', suite),
  v2: compileText(SOURCE, 'V2', suite),
})
const brief = (events: readonly ContractEvent[]): string =>
  events.map(({ name, args }) => `${name} ${Number(args['lot'])}`).join(', ')
const undecoded = (reason: string) => ({ code: 'SDK_UNDECODED_LOG', details: { reason } })

describe.each(SUITES)('on a %s chain', (suite) => {
  const chain = devChain(suite)
  const { proxy, v1, v2 } = compiled(suite)
  const both = [...v1.abi, ...v2.abi]
  let address: string
  /** The last blocks of the first version, and of the calls of `run`. */
  let [lastOfV1, to] = [0, 0]
  const at = (abi: Abi, client: Client = chain.client) => new Contract(address, { client, abi })
  const over = (transport: string, abi: Abi) =>
    transport === 'http'
      ? at(abi)
      : at(abi, clientOf(webSocketTransport({ url: chain.url.replace('http', 'ws') })))

  beforeAll(async () => {
    const deployed = await Contract.deploy({ ...chain, abi: proxy.abi }, proxy.code)
    address = deployed.address
    for (const [version, { abi, code }] of [v1, v2].entries()) {
      lastOfV1 = await chain.client.getBlockNumber()
      await deployed.send('point', (await Contract.deploy({ ...chain, abi }, code)).address)
      for (const lot of [1, 2 + version]) await at(abi).as(chain.account).send('run', lot)
    }
    to = await chain.client.getBlockNumber()
    await at(v2.abi).as(chain.account).send('swap')
  })

  describe.each(TRANSPORTS)('over %s', (transport) => {
    const reader = (abi: Abi) => over(transport, abi)

    it('reports a log of the other version, also with a filter of values', async () => {
      for (const { abi } of [v1, v2])
        for (const name of ['Weighed', 'Named'])
          for (const args of [{}, { lot: 1 }])
            await expect(reader(abi).pastEvents(name, { args })).rejects.toMatchObject(
              undecoded('misfit'),
            )
      await expect(
        reader(v2.abi).pastEvents('Named', { args: { name: 'apple' } }),
      ).rejects.toMatchObject(undecoded('misfit'))
      expect(brief(await reader(v2.abi).pastEvents('Weighed', { args: { lot: 3 } }))).toBe(
        'Weighed 3',
      )
    })

    it('reports an event whose signature has changed, unless a signature chooses one form', async () => {
      const old = reader(v1.abi)
      for (const args of [{}, { lot: 1 }])
        await expect(old.pastEvents('Shipped', { args, to })).rejects.toMatchObject(
          undecoded('unknown'),
        )
      await expect(old.events(['Shipped'], () => {}, { from: 0 }).ended).rejects.toMatchObject(
        undecoded('unknown'),
      )
      expect(brief(await old.pastEvents('Shipped(uint256)'))).toBe('Shipped 1, Shipped 2')
    })

    it('needs only the chosen event in the ABI of a contract that cannot change', async () => {
      const fixed = await Contract.deploy({ ...chain, abi: v1.abi }, v1.code)
      await fixed.send('run', 7)
      const abi = v1.abi.filter(({ name }) => name === 'Shipped')
      const partial = new Contract(fixed.address, { client: chain.client, abi })
      expect(brief(await partial.pastEvents('Shipped'))).toBe('Shipped 7')
    })

    it('finds an indexed text by the hash that its event has', async () => {
      const range = { from: lastOfV1 + 1, to }
      const [first] = await reader(v2.abi).pastEvents('Named', range)
      const args = { name: first!.args['name'] }
      expect(await reader(v2.abi).pastEvents('Named', { ...range, args })).toHaveLength(2)
    })

    it('refuses a struct that has grown', async () => {
      await expect(reader(v1.abi).read('first')).rejects.toThrow('is the contract of this ABI')
    })

    it('ends a subscription at such a log, and tells where it is', async () => {
      const seen: ResumableEvent[] = []
      const errors: Error[] = []
      const old = reader(v1.abi)
      const take = (event: ResumableEvent) => void seen.push(event)
      await old.events('Weighed', take, { from: 0, onError: (error) => errors.push(error) }).ended
      expect(brief(seen)).toBe('Weighed 1, Weighed 2')
      const { position } = (await reader(both).pastEvents('Weighed'))[2]!
      expect(errors).toMatchObject([{ details: { reason: 'misfit', position } }])
      await expect(old.events('Weighed', take, { from: 0 }).ended).rejects.toMatchObject(
        undecoded('misfit'),
      )
    })

    it('decodes each log by the form that fits, whatever the ABI repeats', async () => {
      const contract = reader([...both, ...both])
      const weighed = await contract.pastEvents('Weighed', { args: { lot: 1 } })
      expect(weighed.map(({ args }) => args)).toEqual([
        { lot: 1n, grams: 500n },
        { lot: 1n, grams: 600n },
      ])
      expect(await contract.pastEvents('Named', { args: { name: 'apple' } })).toHaveLength(4)
      expect(await contract.pastEvents('Named', { args: { name: 'pear' } })).toEqual([])
      expect(
        brief(await contract.pastEvents('Weighed', { args: { grams: 600, lot: [2, 3] } })),
      ).toBe('Weighed 3')
    })

    it('delivers several events and all overloads in order, with one position', async () => {
      const contract = reader(both)
      const all = await contract.pastEvents(['Shipped', 'Weighed'])
      expect(brief(all)).toBe(
        [1, 2, 1, 3].map((lot) => `Weighed ${lot}, Shipped ${lot}`).join(', '),
      )
      const rest: ResumableEvent[] = []
      const options = { after: all[0]!.position, to }
      await contract.events(['Weighed', 'Shipped'], (one) => void rest.push(one), options).ended
      expect(rest).toEqual(all.slice(1))
      expect(brief(await contract.pastEvents('Shipped(uint256)'))).toBe('Shipped 1, Shipped 2')
      expect(await contract.pastEvents('*', { to })).toHaveLength(12)
    })

    it('learns of an event with another signature by asking for all, and can go past it', async () => {
      const shipped = v2.abi.filter(({ name }) => name === 'Shipped')
      const partial = reader([...both.filter(({ name }) => name !== 'Shipped'), ...shipped])
      await expect(partial.pastEvents('*')).rejects.toMatchObject(undecoded('unknown'))
      const order: string[] = []
      const onUndecoded = ({ details }: UndecodedLogError) => void order.push(details.reason)
      const options = { from: 0, to: to + 1, onUndecoded }
      await partial.events('*', ({ name }) => void order.push(name), options).ended
      expect(order.join(' ')).toBe(
        `${'Weighed Named unknown '.repeat(2)}${'Weighed Named Shipped '.repeat(2)}ambiguous unknown`,
      )
    })
  })

  it.each(TRANSPORTS)(
    'begins with the latest block, or with the next one (%s)',
    async (transport) => {
      const contract = over(transport, v2.abi).as(chain.account)
      const { blockNumber } = (await contract.send('run', 8)).receipt
      const seen: Record<'latest' | 'next', ResumableEvent[]> = { latest: [], next: [] }
      const subscriptions = (['latest', 'next'] as const).map((from) =>
        contract.events('Shipped', (one) => void seen[from].push(one), {
          from,
          to: blockNumber + 1,
        }),
      )
      // Both subscriptions have asked for the height before this answer arrives.
      await contract.read('first')
      await contract.send('run', 9)
      await Promise.all(subscriptions.map(({ ended }) => ended))
      expect([brief(seen.latest), brief(seen.next)]).toEqual(['Shipped 8, Shipped 9', 'Shipped 9'])
    },
  )

  it('lists such logs in the result of send, and throws them in decodeEvents', async () => {
    const old = at(v1.abi).as(chain.account)
    const { events, undecoded: errors, receipt } = await old.send('run', 4)
    expect(events).toEqual([])
    expect(errors).toMatchObject(['misfit', 'misfit', 'unknown'].map(undecoded))
    expect(errors.map(({ log }) => log)).toEqual(receipt.logs)
    expect(() => old.decodeEvents(receipt.logs)).toThrow('does not fit Weighed(uint256,uint256)')
    const passed: Error[] = []
    old.decodeEvents(receipt.logs, { onUndecoded: (error) => passed.push(error) })
    expect(passed).toEqual(errors)
    expect(brief(at(both).decodeEvents(receipt.logs))).toBe('Weighed 4, Named 4, Shipped 4')
  })

  it('refuses a choice that would lose events', async () => {
    const contract = at(both)
    await expect(contract.pastEvents('Swapped')).rejects.toMatchObject(undecoded('ambiguous'))
    await expect(contract.pastEvents('Hidden')).rejects.toThrow('Hidden is anonymous')
    await expect(contract.pastEvents([])).rejects.toThrow('the list of events is empty')
    await expect(contract.pastEvents(['Named', 'Lost'])).rejects.toThrow('no event Lost')
    await expect(contract.pastEvents('Shipped', { args: { truck: 70 } })).rejects.toThrow(
      'Shipped(uint256) has no argument truck',
    )
  })

  it('reads a changed struct by the form that fits', async () => {
    const lot = { product: 'apple', grams: 500n }
    for (const abi of [both, both.toReversed()]) {
      expect(await at(abi).read('first')).toEqual({ ...lot, grade: 3n })
      expect(await at(abi).at({ block: lastOfV1 }).read('first')).toEqual(lot)
    }
  })
})

describe('the logs of old compilers', () => {
  const chain = devChain('standard')

  it.each(['^0.4.25', '^0.5.0', '^0.6.0'])('fit their events (%s)', async (pragma) => {
    const source = `pragma solidity ${pragma};
      contract Old {
        string empty; string short = "a"; int8[] list; uint8[3] three;
        event Texts(string a, bytes b, string c, string d);
        event Small(int8 indexed a, bytes2 indexed b, int8 c, bytes2 d, int8[] e, uint8[3] f);
        event Last(string text);
        event Raw(bytes data);
        function run(bytes ${pragma === '^0.4.25' ? '' : 'calldata'} data, int256 wide) external {
          list.push(-1);
          emit Texts(short, data, "", empty);
          emit Small(int8(wide), bytes2(bytes32(wide)), int8(wide), bytes2(bytes32(wide)), list, three);
          emit Last(""); emit Last(empty); emit Last(short); emit Last(new string(0)); emit Raw(data);
        }
      }`
    const { abi, code } = compileText(source, 'Old', 'standard')
    const old = await Contract.deploy({ ...chain, abi }, code)
    for (const data of ['0x', '0x010203']) {
      const { events, undecoded: errors } = await old.send('run', data, -300)
      expect([events.length, errors]).toEqual([7, []])
    }
  })
})
