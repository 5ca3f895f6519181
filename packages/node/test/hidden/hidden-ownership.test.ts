/** What the extension `ownership` changes for hidden money. */
import { fromHex } from '@bcos-ts/common'
import { type Call, type Party, partyOf, setAccount } from '@bcos-ts/fixtures/node/closed-chain'
import {
  allowHiddenAuditor,
  createAuditorChange,
  createBackedAsset,
  createHiddenAsset,
  createViewingKey,
  discloseAuditedPayment,
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetAuditor,
  hiddenAssetBacking,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
  releaseHiddenOffer,
  replaceHiddenAuditor,
  requireHiddenAuditor,
} from '@bcos-ts/privacy'
import { codeOf, idOfInvoice as idOf, sharedSecret } from '@bcos-ts/privacy/internal'
import { NativeAddress } from '@bcos-ts/protocol/abi'
import { GROUP_MEMBERS_ADDRESS, ResultCode } from '@bcos-ts/protocol/internal'
import { compileContract, includedSources } from '@bcos-ts/solidity'
import { beforeAll, describe, expect, it } from 'vitest'
import { HiddenGroup, REGULATOR, REGULATOR_KEY } from './hidden-group.ts'

/** A token, a maker of vaults, and a wallet contract in one. */
const TOOL = `pragma solidity ^0.8.0;
interface Vault { function start(string calldata, bytes calldata, address, uint256, address) external; }
contract Tool {
    mapping(address => uint256) public balanceOf;
    address public vault;
    constructor() { balanceOf[msg.sender] = 1000; }
    function allowance(address, address) public pure returns (uint256) { return 1000; }
    function transfer(address to, uint256 value) public { transferFrom(msg.sender, to, value); }
    function transferFrom(address from, address to, uint256 value) public { balanceOf[from] -= value; balanceOf[to] += value; }
    function make(bytes memory code) public { address made; assembly { made := create2(0, add(code, 32), mload(code), 0) } vault = made; }
    function start() public { Vault(vault).start("cny", "", address(this), 1, msg.sender); }
    function forward(address to, bytes memory data, bool creates) public {
        (bool isDone, bytes memory answer) = to.call(data);
        if (!isDone) assembly { revert(add(answer, 32), mload(answer)) }
        if (creates) this.create{gas: 100000}();
    }
    function create() public { assembly { pop(create(0, 0, 0)) } }
}`
const [a, b, c, firm, shop] = [1, 2, 3, 4, 5].map((digit) => partyOf(digit)) as [
  Party,
  Party,
  Party,
  Party,
  Party,
]
const { chainGovernance, contractLifeCycle, permission } = NativeAddress
const EXPIRY = 1000
let [toolCode, saleCode]: readonly Uint8Array[] = []

beforeAll(async () => {
  toolCode = compileContract({ sources: new Map([['Tool.sol', TOOL]]), main: 'Tool.sol' }).code
  const included = await includedSources()
  const names = ['HiddenNftSale.sol', 'HiddenDelivery.sol']
  const sources = new Map(names.map((name) => [name, included.get(name)!]))
  saleCode = compileContract({ sources, main: names[0]! }).code
})

const open = (more = {}) => HiddenGroup.open({ sealers: [a], isOpen: true, ...more })
const elect = ({ address }: Party): Call => [
  chainGovernance,
  'grantCommitteeMember(address)',
  address,
]
const freeze = (contract: string): Call => [contractLifeCycle, 'freeze(address)', contract]
const writing = (verb: string, contract: string, { address }: Party): Call => [
  permission,
  `${verb}Write(address,address)`,
  contract,
  address,
]

async function foundCommittee({ chain }: HiddenGroup): Promise<void> {
  for (const member of [a, b, c]) await chain.send(a, elect(member))
  await chain.send(b, elect(c))
}

/** Returns the address of the token and that of its restricted vault, which has not started. */
async function restrictedVault(group: HiddenGroup): Promise<readonly [string, string]> {
  const tool = await group.chain.deploy(firm, toolCode!)
  await group.send(firm, [tool, 'make(bytes)', codeOf('HiddenVault', 'standard')])
  const [vault] = await group
    .client(firm, tool)
    .read({ signature: 'vault()', values: [], outputs: ['address'] })
  return [tool, String(vault)]
}

async function replaceAuditor(
  group: HiddenGroup,
  by: Party,
  viewingKey: Uint8Array,
  oldKey?: Uint8Array,
) {
  const change = await createAuditorChange(group.client(by), { asset: 'cny', viewingKey, oldKey })
  return replaceHiddenAuditor(group.client(by), 'cny', change)
}

describe('a vault', () => {
  it('does not start with an access list, not even with one from the same block', async () => {
    const group = await open()
    const [tool, vault] = await restrictedVault(group)
    const calls = [writing('grant', vault, firm), [tool, 'start()'] as const]
    const [, started] = await group.chain.mine(
      calls.map((call) => group.chain.transaction(firm, call)),
    )
    expect(group.chain.resultOf(started!)).toMatch('has an access list')
    await expect(group.send(firm, [tool, 'start()'])).rejects.toThrow('has an access list')
  })

  it('from before the vote shows its access list, which the committee removes', async () => {
    const group = await open({ extensions: [] })
    const [tool, vault] = await restrictedVault(group)
    await group.send(firm, writing('grant', vault, firm))
    await group.send(firm, [tool, 'start()'])
    await group.adoptOwnership()
    const restrictions = async () =>
      (await hiddenAssetBacking(group.client(shop), 'cny'))?.restrictions
    expect(await restrictions()).toEqual([
      { of: 'vault', isFrozen: false, writers: [`0x${firm.address}`] },
    ])
    await group.send({ ...a, keys: a.nodeKeys }, elect(b))
    expect(await group.chain.send(shop, writing('revoke', vault, firm))).toBe(
      ResultCode.noAuthorized,
    )
    await group.send(b, writing('revoke', vault, firm))
    expect(await restrictions()).toBeUndefined()
  })

  it('in a group without a committee leaves the administration to the keys of sealers', async () => {
    const group = await open()
    const token = await group.chain.deploy(firm, toolCode!)
    await createBackedAsset(group.client(firm), 'cny', { token })
    const calls: readonly Call[] = [
      elect(shop),
      [NativeAddress.consensus, 'addSealer(string)', shop.nodeId],
      [NativeAddress.systemConfig, 'setValueByKey(string,string)', 'tx_gas_limit', '100000'],
      [permission, 'insert(string,string)', '_sys_config_', `0x${shop.address}`],
    ]
    for (const call of calls)
      expect(await group.chain.send(shop, call)).toMatch('node key of a sealer')
    expect(await group.chain.send(firm, freeze(token))).toBe(1)
    expect(await group.chain.send({ ...a, keys: a.nodeKeys }, elect(b))).toBe(1)
    expect(await group.chain.send(b, calls[2]!)).toBe(1)
  })
})

describe.each([
  ['2.x', {}],
  ['Ethereum', { ethereum: { chainId: 7, balances: [] } }],
])('with the rules of %s, a sale', (_, more) => {
  it('is frozen only by a vote, and no contract is disowned later', async () => {
    const group = await open(more)
    await foundCommittee(group)
    const { chain } = group
    const [sale, tool] = [await chain.deploy(firm, saleCode!), await chain.deploy(firm, toolCode!)]
    expect(await chain.send(firm, freeze(sale))).toBe(ResultCode.notManager)
    expect(await chain.send(firm, writing('grant', sale, firm))).toBe(ResultCode.noAuthorized)
    const appoint: Call = [contractLifeCycle, 'grantManager(address,address)', sale, a.address]
    for (const call of [appoint, freeze(sale)])
      expect(await chain.send(a, call)).toBe(ResultCode.voteCounted)
    expect(await chain.send(b, freeze(sale))).toBe(1)
    const renounce = chain.dataOf([tool, 'renounceManagers()'])
    const forwarded: Call = [
      tool,
      'forward(address,bytes,bool)',
      contractLifeCycle,
      renounce,
      false,
    ]
    expect(await chain.send(shop, forwarded)).toMatch('only the constructor')
  })
})

describe('an auditor', () => {
  const next = createViewingKey()
  const allow = (group: HiddenGroup, by: Party) =>
    allowHiddenAuditor(group.client(by), 'cny', publicViewingKey(next))

  it('is replaced by no single party, and a bound wallet notices the vote', async () => {
    const group = await open({ extensions: [] })
    await group.fund(a, 'cny', firm)
    await allow(group, a)
    await group.adoptOwnership()
    await expect(replaceAuditor(group, a, next)).rejects.toThrow('two of three')
    await expect(allow(group, a)).rejects.toThrow('no committee')
    await group.send(a, elect(a))
    await allow(group, a)
    await expect(replaceAuditor(group, a, next)).rejects.toThrow('the only voter')
    await group.send(a, [
      chainGovernance,
      'updateCommitteeMemberWeight(address,int256)',
      a.address,
      9,
    ])
    await group.send(a, elect(b))
    await allow(group, a)
    await expect(allow(group, firm)).rejects.toThrow('the committee votes')
    await expect(replaceAuditor(group, a, next)).rejects.toThrow('two of three')
    await allow(group, b)
    const { blockNumber } = await replaceAuditor(group, a, next)
    expect(await hiddenAssetAuditor(group.client(firm), 'cny')).toMatchObject({
      replacedIn: blockNumber,
    })
    const bound = group.wallet(firm, 'cny', REGULATOR)
    await expect(bound.pay(firm.address, 1n)).rejects.toThrow('has not agreed')
    await expect(bound.replaceKey(next)).rejects.toThrow('has not agreed')
    await bound.withdraw(1n)
    bound.acceptAuditor(publicViewingKey(next))
    await replaceAuditor(group, a, createViewingKey(), next)
    await bound.pay(firm.address, 1n)
  })

  it('is required by a vote, which strands no money, and its next key stops nobody', async () => {
    const group = await HiddenGroup.open({ sealers: [a, b, c] })
    const require = async (key: Uint8Array, endsEarlierKeys = false) => {
      for (const by of [a, b])
        await requireHiddenAuditor(group.client(by), key, { endsEarlierKeys })
    }
    await group.fund(a, 'cny', a, b)
    await require(REGULATOR)
    await expect(createHiddenAsset(group.client(c), 'dark')).rejects.toThrow('requires the auditor')
    await expect(replaceAuditor(group, a, next, REGULATOR_KEY)).rejects.toThrow(
      'requires the auditor',
    )
    await require(publicViewingKey(next))
    await group.wallet(a).pay(b.address, 1n)
    await require(publicViewingKey(next), true)
    await expect(group.wallet(a).pay(b.address, 1n)).rejects.toThrow('can only be withdrawn')
    await expect(
      issueHiddenAsset(group.client(a), 'cny', { to: b.address, amount: 1n }),
    ).rejects.toThrow('can only be withdrawn')
    await group.wallet(a).withdraw(9n)
    // The regulator needs no help from the creator.
    await replaceAuditor(group, c, next, REGULATOR_KEY)
    await group.wallet(a).pay(b.address, 1n)
  })
})

describe('a swap', () => {
  it('is taken whatever its sender does, also after that one is retired', async () => {
    const group = await HiddenGroup.open({ sealers: [a] })
    for (const one of [firm, shop, c]) await group.send(a, setAccount(one, 'write'))
    await group.send(firm, [GROUP_MEMBERS_ADDRESS, 'setOwner(address)', a.address])
    for (const asset of ['cny', 'gold']) await group.fund(firm, asset, firm, shop)
    const terms = {
      to: shop.address,
      amount: 40n,
      expiresAt: EXPIRY,
      price: { asset: 'gold', amount: 2n },
    }
    const announce = (key: Uint8Array) =>
      group.send(firm, [
        HIDDEN_ASSET_ADDRESS,
        'announceKey(string,address,bytes)',
        'gold',
        firm.address,
        key,
      ])
    await announce(REGULATOR)
    await expect(group.wallet(firm).offerSwap(terms)).rejects.toThrow('replacing its viewing key')
    await announce(new Uint8Array())
    await releaseHiddenOffer(group.client(shop), (await group.wallet(firm).offerSwap(terms)).id)
    await announce(REGULATOR)
    await announce(new Uint8Array())

    const { id } = await group.wallet(firm).offerSwap(terms)
    await expect(announce(REGULATOR)).rejects.toThrow('open swaps')
    const secret = sharedSecret(
      firm.keys.secretKey,
      publicViewingKey(shop.keys.secretKey),
      fromHex(id),
    )
    await group
      .wallet(firm, 'gold')
      .payInvoice(firm.address, { amount: 2n, secret, id: idOf(2n, secret) })
    await replaceAuditor(group, firm, createViewingKey(), REGULATOR_KEY)
    await group.send(a, [
      GROUP_MEMBERS_ADDRESS,
      'retireAccount(address,address)',
      firm.address,
      c.address,
    ])
    await expect(group.wallet(shop).pay(firm.address, 1n)).rejects.toThrow(
      `Its successor is 0x${c.address}`,
    )
    await group
      .wallet(shop)
      .takeSwap(id, { amount: 40n, price: { wallet: group.wallet(shop, 'gold'), amount: 2n } })
    const audited = { asset: 'cny', owner: shop.address, index: 1, viewingKey: REGULATOR_KEY }
    expect(group.verify(await discloseAuditedPayment(group.client(b), audited))).toMatchObject({
      amount: 40n,
      offer: id,
    })
  })
})

describe('a disclosure', () => {
  it('needs no right to write, and says what it cannot prove of a payment from before the vote', async () => {
    const group = await HiddenGroup.open({ sealers: [a], extensions: [] })
    await group.send(a, setAccount(firm, 'write'))
    await group.fund(a, 'cny', a, firm)
    const pay = async () => [
      await group.wallet(firm).pay(a.address, 7n),
      await group.wallet(a).pay(firm.address, 8n),
    ]
    await pay()
    await group.adoptOwnership()
    await pay()
    await group.send(a, setAccount(firm, 'none'))
    const disclose = (index: number) => group.wallet(firm).disclose(index)
    for (const [index, amount] of [
      [1, 7n],
      [3, 7n],
      [4, 8n],
    ] as const)
      expect(group.verify(await disclose(index))).toMatchObject({ amount, asset: 'cny' })
    const older = await disclose(2)
    expect(() => group.verify(older)).toThrow('older than the extension')
    expect(group.verify(older, true)).toMatchObject({
      amount: 8n,
      limit: expect.stringContaining('together'),
    })
    const { disclosure, result } = await disclose(4)
    for (const change of [
      { amount: '9' },
      { event: 1 },
      { reader: 'auditor' as const },
      { key: `0x${'00'.repeat(33)}` },
    ])
      expect(() =>
        group.verify({ disclosure: { ...disclosure, ...change }, result }, true),
      ).toThrow('not a usable disclosure')
  })

  it('proves the payment of a contract, unless a refused creation has undone it', async () => {
    const group = await open()
    const tool = await group.chain.deploy(a, toolCode!)
    await group.send(a, [permission, 'insert(string,string)', '_sys_tables_', `0x${a.address}`])
    await group.fund(a, 'cny', shop)
    const walletOfTool = (creates: boolean) =>
      new HiddenWallet({
        asset: 'cny',
        viewingKey: firm.keys.secretKey,
        contract: {
          ...group.client(firm),
          account: { address: tool },
          write: ({ signature, values }) => {
            const data = group.chain.dataOf([tool, signature, ...values])
            return group.send(firm, [
              tool,
              'forward(address,bytes,bool)',
              HIDDEN_ASSET_ADDRESS,
              data,
              creates,
            ])
          },
        },
      })
    await walletOfTool(false).open()
    await issueHiddenAsset(group.client(a), 'cny', { to: tool, amount: 9n })
    await walletOfTool(false).collect()
    const undone = await walletOfTool(true).pay(shop.address, 5n)
    expect(undone.logs.map(({ topics }) => topics.length)).toEqual([0, 3])
    await walletOfTool(false).pay(shop.address, 5n)
    expect(group.verify(await group.wallet(shop).disclose(1))).toMatchObject({
      from: `0x${tool}`,
      amount: 5n,
    })
  })
})
