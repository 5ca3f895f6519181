import { startDevChain } from '@bcos-ts/dev-chain'
import { createEvm } from '@bcos-ts/evm-adapter'
import { compileContracts } from '@bcos-ts/fixtures/evm-adapter/standalone/contracts'
import { type Abi, createWalletClient, erc20Abi, http, parseAbi, publicActions, toHex } from 'viem'
import { expect, expectTypeOf, it, onTestFinished } from 'vitest'

const { Token } = compileContracts()
const BOB = `0x${'b0'.repeat(20)}` as const

it('keeps the types of ABIs whose parameters have no member "name"', () => {
  const evm = createEvm()
  const token = evm.at(erc20Abi, evm.deploy(Token, [100]).address)
  expectTypeOf(token.read('balanceOf', [BOB])).toEqualTypeOf<bigint>()
  expectTypeOf(token.send('transfer', [BOB, 1]).result).toEqualTypeOf<boolean>()
  // @ts-expect-error -- the ABI has no such function
  expect(() => token.read('balanceOff', [BOB])).toThrow('is unknown')

  const abi = parseAbi([
    'constructor(uint256)',
    'function transfer(address, uint256) returns (bool)',
    'function pair() view returns ((uint256, (string text, bool)[] lines) first, uint8)',
    'event Transfer(address indexed, address indexed to, uint256)',
    'error TooPoor(uint256, uint256)',
  ])
  const unnamed = evm.deploy({ ...Token, abi }, [100])
  const [event] = unnamed.events('Transfer', unnamed.send('transfer', [BOB, 7]))
  expectTypeOf(event!.args[2]).toEqualTypeOf<bigint>()
  expect(event?.args).toEqual({ 0: evm.defaultSender, to: BOB, 2: 7n })
  expectTypeOf(() => unnamed.read('pair')[0][1][0]![0]).returns.toEqualTypeOf<string>()
  // @ts-expect-error -- the amount is no boolean
  expect(() => unnamed.send('transfer', [BOB, true])).toThrow('transfer(address, uint256)')
  expect(() => unnamed.send('transfer', [BOB, 99])).toThrow('TooPoor(93, 99)')

  const general: Abi = erc20Abi
  expect(evm.at(general, token.address).read('balanceOf', [BOB])).toBe(1n)
})

it('forks a development chain, and gives the result and the gas of that chain', async () => {
  const chain = await startDevChain()
  onTestFinished(() => chain.stop())
  const client = createWalletClient({ transport: http(chain.url) }).extend(publicActions)
  const [account = BOB] = await client.getAddresses()
  const sent = { account, chain: null }
  const bytecode = `0x${Object(Token).evm.bytecode.object}` as const
  const abi = parseAbi(['constructor(uint256)'])
  const hash = await client.deployContract({ ...sent, abi, bytecode, args: [100n] })
  const { contractAddress, blockNumber } = await client.getTransactionReceipt({ hash })
  const evm = createEvm({
    state: {
      account: async (address) => ({
        nonce: await client.getTransactionCount({ address, blockNumber }),
        balance: await client.getBalance({ address, blockNumber }),
        code: await client.getCode({ address, blockNumber }),
      }),
      storage: async (address, slot) =>
        (await client.getStorageAt({ address, slot: toHex(slot), blockNumber })) ?? 0n,
    },
  })
  const token = evm.at(erc20Abi, contractAddress!)
  const transfer = { abi: erc20Abi, address: token.address, functionName: 'transfer' } as const
  const onChain = await client.writeContract({ ...sent, ...transfer, args: [BOB, 100n] })
  const receipt = await client.getTransactionReceipt({ hash: onChain })

  const forked = await evm.fetching(() => token.send('transfer', [BOB, 100n], { from: account }))
  expect(BigInt(forked.gasUsed)).toBe(receipt.gasUsed)
  const balances = () => [account, BOB].map((owner) => token.read('balanceOf', [owner]))
  expect(await evm.fetching(balances)).toEqual([0n, 100n])
  expect(evm.getNonce(account)).toBe(2n)
})
