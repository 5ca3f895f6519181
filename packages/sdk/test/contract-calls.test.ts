import { describe, expect, it } from 'vitest'
import { compileText } from '../../solidity/src/compile.ts'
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
  function filled() public view returns (uint256) { if (count == 0) revert Empty(); return count; }
}`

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
