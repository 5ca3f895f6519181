import { toHex } from '@bcos-ts/common'
import { compileText } from '@bcos-ts/solidity'
import { describe, expect, it } from 'vitest'
import { RpcError } from '../src/errors.ts'
import { Contract, encodeInput, httpTransport } from '../src/index.ts'
import { devChain, SUITES } from './dev-chain.ts'
import { clientOf } from './support.ts'

const SOURCE = `
pragma solidity ^0.8.0;
contract Counter {
  error Empty();
  uint256 public count;
  function add(uint256 amount) public returns (uint256) { return count += amount; }
  struct Odd { uint8 length; string map; bool __proto__; }
  struct Lot { string product; uint64 grams; Odd[2] odd; address owner; }
  error Bad(Lot lot);
  event Seen(Lot lot);
  function see(Lot memory lot) public returns (Lot memory) { emit Seen(lot); return lot; }
  function many(Lot[][] memory lots) public pure returns (Lot[][] memory all, bool isDone) { return (lots, true); }
  function mixed(Lot memory lot) public pure returns (Lot memory first, bool) { return (lot, true); }
  function refuse(Lot memory lot) public pure { revert Bad(lot); }
  function filled() public view returns (uint256) { if (count == 0) revert Empty(); return count; }
}`

/** An example of EIP-55, and the same address with the checksum of SM3. */
const CHECKSUMS = [
  '0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed',
  '0x5Aaeb6053f3e94C9B9A09f33669435e7eF1BEaeD',
] as const
const OWNER = CHECKSUMS[0].toLowerCase()
const ODD = { length: 7n, map: 'm', ['__proto__']: true }
const LOT = { product: 'apple', grams: 500n, odd: [ODD, ODD], owner: OWNER }
const LOT_AS_LIST = ['apple', 500n, [ODD, ODD].map((odd) => Object.values(odd)), OWNER]

describe.each(SUITES)('on a %s chain', (suite) => {
  const chain = devChain(suite)
  const { abi, code } = compileText(SOURCE, 'Counter', suite)
  const deploy = () => Contract.deploy({ ...chain, abi }, code)

  it('encodes a call with the suite of the chain, also without an account or an address', async () => {
    const { client, account } = chain
    const counter = await deploy()
    const data = await new Contract(counter.address, { client, abi }).encode('add', 5n)
    expect(encodeInput(abi, 'add', [5n], account.suite)).toEqual(data)
    await client.send(account, { to: counter.address, data })
    expect(await counter.read('count')).toBe(5n)
  })

  it('signs a call that is executed once, however often it is sent', async () => {
    const { client } = chain
    const counter = await deploy()
    const { raw } = await counter.sign('add', 2n)
    expect(await counter.read('count')).toBe(0n)
    expect(await client.resend(raw)).toEqual(await client.resend(raw))
    expect(await counter.read('count')).toBe(2n)
    await expect(
      new Contract(counter.address, { client, abi }).sign('add', 1n),
    ).rejects.toMatchObject({ code: 'SDK_NO_ACCOUNT' })
  })

  it('decodes the receipt of a transaction that was sent in another way', async () => {
    const { client } = chain
    const [counter, other] = [await deploy(), await deploy()]
    const receipt = await client.resend((await counter.sign('add', 2n)).raw)
    expect(await counter.resultOf('add', receipt)).toMatchObject({ result: 2n, events: [] })
    await expect(counter.resultOf('count', receipt)).rejects.toThrow('is of no call of count')
    await expect(other.resultOf('add', receipt)).rejects.toThrow('is of no call of add')
    await expect(other.resultOf('filled', await other.transact('filled'))).rejects.toMatchObject({
      contractError: { name: 'Empty' },
    })
  })

  it('signs a deployment after the checks of deploy', async () => {
    const { raw } = await Contract.signDeployment({ ...chain, abi }, code)
    const { contractAddress } = await chain.client.resend(raw)
    expect(await new Contract(contractAddress, { ...chain, abi }).read('count')).toBe(0n)
    const bytecode = { bytecode: toHex(code) }
    const timed = { abi, ...bytecode, guomi: bytecode, timeUnit: '1 hours in Lock.sol:7' }
    await expect(Contract.signDeployment(chain, timed)).rejects.toMatchObject({
      code: 'SDK_TIME_UNIT',
    })
  })

  it('gives structs as plain objects, and as lists in call and values', async () => {
    const counter = await deploy()
    const { result, values, events, receipt } = await counter.send('see', LOT)
    expect(result).toStrictEqual(LOT)
    expect(values).toStrictEqual([LOT_AS_LIST])
    expect(await counter.call('see', LOT)).toStrictEqual([LOT_AS_LIST])
    expect(events).toStrictEqual([{ name: 'Seen', args: { lot: LOT } }])
    expect(counter.decodeInput(receipt.input)?.args).toStrictEqual({ lot: LOT })
    expect(await counter.read('many', [[LOT], []])).toStrictEqual({
      all: [[LOT], []],
      isDone: true,
    })
    expect(await counter.read('mixed', LOT)).toStrictEqual([LOT, true])
    const copy = { ...Object(result), grams: 450n }
    expect((await counter.send('see', copy)).result).toStrictEqual({ ...LOT, grams: 450n })
  })

  it('finds its error in what was caught', async () => {
    const counter = await deploy()
    const caught = await Promise.all(
      [counter.read('refuse', LOT), counter.send('refuse', LOT)].map((one) =>
        one.catch((error: unknown) => error),
      ),
    )
    for (const error of caught) expect(counter.errorOf(error)?.args).toStrictEqual({ lot: LOT })
    for (const other of [undefined, null, 'text', new Error('other')])
      expect(counter.errorOf(other)).toBeUndefined()
  })

  it('returns from send although the output of the committed transaction does not fit', async () => {
    const { address } = await deploy()
    const add = abi.find(({ name }) => name === 'add')!
    const outputs = [{ name: '', type: 'string' }]
    const wrong = new Contract(address, { ...chain, abi: [{ ...add, outputs }] })
    const sent = await wrong.send('add', 99n)
    expect({ ...sent }).toEqual({ receipt: sent.receipt, events: [], undecoded: [] })
    for (const read of [() => sent.result, () => sent.values])
      expect(read).toThrow(`${sent.receipt.transactionHash} is committed, so do not send it again`)
  })

  it('takes the checksum of either suite, and refuses any other mixed case', async () => {
    const counter = await deploy()
    for (const owner of [...CHECKSUMS, OWNER.slice(2).toUpperCase()]) {
      expect(await counter.read('mixed', { ...LOT, owner })).toEqual([LOT, true])
      expect(new Contract(owner, { ...chain, abi }).address0x).toBe(OWNER)
    }
    const owner = CHECKSUMS[0].replace('6053', '6035')
    await expect(counter.send('many', [[], [LOT, { ...LOT, owner }]])).rejects.toThrow('checksum')
    expect(() => new Contract(owner, { ...chain, abi })).toThrow('wrong checksum')
  })

  it('reads the state after an earlier block', async () => {
    const counter = await deploy()
    const { blockNumber: block } = (await counter.send('add', 1n)).receipt
    await counter.send('add', 1n)
    expect(await counter.at({ block }).read('count')).toBe(1n)
    expect(await counter.at({ block: block + 1 }).call('count')).toEqual([2n])
    await expect(counter.at({ block: block - 1 }).read('filled')).rejects.toMatchObject({
      code: 'SDK_CALL_FAILED',
      contractError: { name: 'Empty' },
    })
    await expect(counter.at({ block: block + 2 }).read('count')).rejects.toMatchObject({
      code: 'SDK_NO_HISTORY',
    })
    for (const wrong of [-1, 0.5, Number.NaN])
      expect(() => counter.at({ block: wrong })).toThrow('must be a whole number')
  })

  it('does not give the present value where the node keeps no history', async () => {
    const transport = httpTransport({ url: chain.url })
    const client = clientOf({
      ...transport,
      request: (method, params) =>
        method === 'callAtBlock'
          ? Promise.reject(new RpcError(method, -32_601, 'METHOD_NOT_FOUND'))
          : transport.request(method, params),
    })
    const counter = new Contract((await deploy()).address, { client, abi })
    await expect(counter.at({ block: 1 }).read('count')).rejects.toMatchObject({
      code: 'SDK_NO_HISTORY',
    })
  })
})
