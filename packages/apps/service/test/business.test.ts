import { to0x } from '@bcos-ts/common'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { expectBalance, quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import {
  HIDDEN_ASSET_ADDRESS,
  createBackedAsset,
  createHiddenAsset,
  verifyHiddenDisclosure,
} from '@bcos-ts/privacy'
import {
  Contract,
  ContractLifeCycle,
  generateAccount,
  inspectEvidence,
  NativeContract,
  verifyEvidence,
} from '@bcos-ts/sdk/internal'
import { compileText } from '@bcos-ts/solidity'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { compileShipped } from '../programs/compile-contracts.ts'
import { SHIPPED } from '../src/chain/shipped-data.ts'
import type { ServiceClient } from '../src/internal.ts'

/** Its deployer changes its decimals at will. It answers `false` to a payment above the balance. */
const TOKEN = `pragma solidity ^0.6.0;
contract Odd {
    uint8 public decimals = 4;
    mapping(address => uint256) public balanceOf;
    mapping(address => mapping(address => uint256)) public allowance;
    event Transfer(address indexed from, address indexed to, uint256 value);
    constructor(address holder) public { balanceOf[holder] = 1e8; emit Transfer(address(0), holder, 1e8); }
    function setDecimals(uint8 digits) public returns (uint8 before) { (before, decimals) = (decimals, digits); }
    function approve(address spender, uint256 value) public { allowance[msg.sender][spender] = value; }
    function transfer(address to, uint256 value) public returns (bool) { return transferFrom(msg.sender, to, value); }
    function transferFrom(address from, address to, uint256 value) public returns (bool) {
        if (balanceOf[from] < value) return false;
        balanceOf[from] -= value;
        balanceOf[to] += value;
        emit Transfer(from, to, value);
        return true;
    }
}`

describe.each([false, true])('business by name, with national cryptography: %s', (isGuomi) => {
  let members: Members
  let [bank, shop, rival] = [] as ServiceClient[] as [ServiceClient, ServiceClient, ServiceClient]

  beforeAll(async () => {
    members = await startMembers(['bank', 'shop', 'rival'], { isGuomi })
    const parts = { time: quickTime }
    ;[bank, shop, rival] = [
      members.open('bank', { parts }),
      members.open('shop'),
      members.open('rival'),
    ]
    await write(bank, 'createAsset', { name: 'cny', decimals: 2 })
    await write(bank, 'issue', { asset: 'cny', amount: '90000' })
    await write(shop, 'openAccount', { name: 'main', asset: 'cny' })
  })
  afterAll(() => members.stop())

  it('pays hidden money that only its parties read, and proves the amount', async () => {
    const { transaction = '', text } = await write(bank, 'pay', {
      to: 'SHOP',
      amount: '18642.5',
      asset: 'CNY',
    })
    expect(text).toBe('Pay 18,642.50 cny to shop')
    await expectBalance(shop, 'cny', '18642.50')
    const amounts = [bank, shop, rival].map(
      async (one) => (await one.call('listPayments', { group, transaction })).items[0]?.amount,
    )
    expect(await Promise.all(amounts)).toEqual(['18642.50', '18642.50', undefined])
    // It spends money that it has not collected, and makes the block that evidence needs.
    await write(shop, 'pay', { to: 'bank', amount: '0.5', asset: 'cny' })
    const { evidence, disclosure } = await shop.call('getEvidence', {
      group,
      transaction,
      disclose: true,
    })
    const proven = verifyEvidence(evidence, {
      blockHash: await members.client.getBlockHashByNumber(0),
    })
    expect(verifyHiddenDisclosure(disclosure, proven)).toMatchObject({
      amount: 1_864_250n,
      asset: 'cny',
    })
    const answer = await rival.call('getEvidence', { group, transaction })
    expect(inspectEvidence(JSON.stringify(answer)).isFinal).toBe(true)
  })

  if (isGuomi) return

  it.each([
    [{ amount: '1.005' }, 'SERVICE_INVALID_REQUEST', /cny has 2 decimals/],
    [{ amount: '1,000' }, 'SERVICE_INVALID_REQUEST', /without separators/],
    [{ amount: '0.00' }, 'SERVICE_INVALID_REQUEST', /above 0/],
    [{ amount: '200000000000000000' }, 'SERVICE_INVALID_REQUEST', /more than cny can count/],
    [{ amount: '90001' }, 'SERVICE_REFUSED', /has only 71,358.00 cny/],
    [{ to: 'shob' }, 'SERVICE_NOT_FOUND', /there are bank, shop, rival/],
    [{ to: 'shop/other' }, 'SERVICE_NOT_FOUND', /shop has no account "other"/],
    [
      { to: `0x${'ab'.repeat(20)}` },
      'SERVICE_NOT_FOUND',
      /neither an account of a member nor a contract/,
    ],
    [{ to: 'rival' }, 'SERVICE_NOT_READY', /rival has no account in cny yet/],
    [{ asset: 'gold' }, 'SERVICE_NOT_FOUND', /no asset "gold"/],
    [{ account: '../../root' }, 'SERVICE_NOT_FOUND', /no account/],
    [{ form: 'other' }, 'SERVICE_INVALID_REQUEST', /form/],
  ])('refuses a payment with %j', async (change, code, message) => {
    await expect(
      write(bank, 'pay', { to: 'shop', amount: '1', asset: 'cny', ...change }),
    ).rejects.toMatchObject({ code, message: expect.stringMatching(message) })
  })

  it('gives a name and the right to issue only to the creator', async () => {
    await expect(
      write(rival, 'createAsset', { name: 'cny', decimals: 0, isPublic: true }),
    ).rejects.toThrow('cny exists already, and bank issues it')
    await expect(write(rival, 'issue', { asset: 'cny', amount: '1' })).rejects.toThrow(
      'only bank issues cny',
    )
  })

  describe('beside the contracts of others', () => {
    const { abi, code } = compileText(TOKEN, 'Odd')
    const deploy = async (by: ServiceClient, name: string): Promise<string> => {
      const holder = (await bank.call('listParties', { group })).items[0]!.address
      return (
        (
          await write(by, 'deploy', {
            name,
            artifact: { abi, bytecode: to0x(code) },
            arguments: [holder],
          })
        ).result?.address ?? ''
      )
    }

    it('shows a token with a taken name by its address', async () => {
      const address = await deploy(rival, 'cny')
      const { items } = await bank.call('listBalances', { group })
      expect(items.map(({ asset }) => [asset.name, asset.issuer?.name])).toEqual([
        ['cny', 'bank'],
        [address, 'rival'],
      ])
      expect((await bank.call('listMessages', { group })).items.map(({ text }) => text)).toContain(
        `bank has received 10,000.0000 ${address} from the issuer (issued by rival)`,
      )
    })

    it('deploys no contract that expects seconds where blocks count milliseconds', async () => {
      const artifact = { abi: [], bytecode: '0x60016000f3', timeUnit: '1 hours in Lock.sol:2' }
      await expect(write(bank, 'deploy', { name: 'Lock', artifact })).rejects.toMatchObject({
        code: 'SDK_TIME_UNIT',
        message: expect.stringContaining('1 hours in Lock.sol:2 counts seconds'),
      })
    })

    it('calls its own latest deployment of a name', async () => {
      const artifact = {
        abi: [{ type: 'function', name: 'add', inputs: [], outputs: [] }],
        bytecode: '0x60016000f3',
      }
      for (const contracts of [['Orders'], ['Orders', 'bank/Orders']]) {
        const { result } = await write(bank, 'deploy', { name: 'Orders', artifact })
        for (const contract of contracts)
          expect((await write(bank, 'call', { contract, function: 'add' })).terms.address).toBe(
            result?.address,
          )
      }
    })

    it('calls a contract by its name, which keeps its meaning when a stranger takes it too', async () => {
      const address = await deploy(shop, 'Odd')
      await write(bank, 'pay', { to: 'shop', amount: '1', asset: 'odd' })
      await expect(
        write(bank, 'pay', { to: 'shop', amount: '20000', asset: 'odd' }),
      ).rejects.toThrow('has only 9,999.0000 odd')
      expect(
        await write(shop, 'call', { contract: 'odd', function: 'setDecimals', arguments: [6] }),
      ).toMatchObject({ result: { values: ['4'] }, terms: { address } })
      await deploy(rival, 'Odd')
      const query = { group, contract: 'Odd', function: 'decimals' }
      expect(await shop.call('query', query)).toEqual({ values: ['6'] })
      await expect(rival.call('query', query)).rejects.toThrow(/2 contracts are named "odd"/)
      expect(await rival.call('query', { ...query, contract: 'rival/Odd' })).toEqual({
        values: ['4'],
      })
    })

    it('does not pay a hundred times as much when a token changes its decimals', async () => {
      await bank.gateway.close()
      bank = members.open('bank')
      await expect(write(bank, 'pay', { to: 'shop', amount: '1', asset: 'odd' })).rejects.toThrow(
        'odd had 4 decimals, and now reports 6',
      )
    })

    it('uses the assets of the console, with the decimals of a backing token', async () => {
      const user = {
        client: members.client,
        account: generateAccount(await members.client.suite()),
      }
      const hidden = new NativeContract(user, HIDDEN_ASSET_ADDRESS)
      const holder = (await bank.call('listParties', { group })).items[0]!.address
      const token = await Contract.deploy({ ...user, abi }, code, [holder])
      await createHiddenAsset(hidden, 'points')
      await createBackedAsset(hidden, 'backed', { token: token.address0x, unit: 100n })
      expect(await bank.call('getAsset', { group, asset: 'points' })).toMatchObject({
        decimals: 0,
        isHidden: true,
      })
      await write(bank, 'issue', { asset: 'backed', amount: '12.34' })
      await expectBalance(bank, 'backed', '12.34')
      await expectBalance(bank, token.address0x, '9987.6600')

      // A frozen token does not tell its decimals. A member that has pinned them goes on, and another one guesses none.
      await new ContractLifeCycle(user).freeze(token.address0x)
      await bank.gateway.close()
      bank = members.open('bank')
      await expectBalance(bank, 'backed', '12.34')
      await expect(
        write(rival, 'pay', { to: 'bank', amount: '1', asset: 'backed' }),
      ).rejects.toThrow('its decimals are not known')
    })
  })
})

it('ships the code of its sources', { tags: 'system' }, async () => {
  expect(await compileShipped()).toEqual(SHIPPED)
})
