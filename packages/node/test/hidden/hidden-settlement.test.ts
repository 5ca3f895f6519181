/** Vaults, offers and changes of keys under the rules of 2.x. The tests continue one story. The bank test mixes them. */
import { BcosError, concatBytes, fromHex, to0x } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { suite } from '@bcos-ts/fixtures/node/memory-chain'
import {
  allowHiddenAuditor,
  answerHiddenRecovery,
  auditedAmounts,
  auditHiddenAsset,
  createAuditorChange,
  createBackedAsset,
  createHiddenAsset,
  createHiddenInvoice,
  createViewingKey,
  earlierAuditorKeys,
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetBacking,
  type HiddenDelivery,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
  releaseHiddenOffer,
  replaceHiddenAuditor,
  reportHiddenAsset,
  verifyHiddenDisclosure,
} from '@bcos-ts/privacy'
import { type AbiValue, NativeAddress } from '@bcos-ts/protocol/abi'
import { type Receipt, withHiddenTransfers } from '@bcos-ts/protocol/internal'
import { settlementNoteOf } from '@bcos-ts/protocol/internal/contracts'
import { compileContract, includedSources } from '@bcos-ts/solidity'
import { beforeAll, describe, expect, it } from 'vitest'
import {
  addressOf,
  ADMINISTRATOR,
  ALICE,
  AUDITOR,
  AUDITOR_KEY,
  BANK,
  BOB,
  callOf,
  HiddenChain,
  routed,
} from './hidden-chain.ts'

/** A token that returns no value and needs no approval, and a shop that knows its price only as an invoice. */
const ODD = `pragma solidity ^0.8.0;
import "./HiddenDelivery.sol";
contract Odd is HiddenDelivery {
    mapping(address => uint256) public balanceOf;
    uint256 fee; uint256 surcharge; address hook; bytes data; bool mayFail; bytes public answer;
    function tryHook(address target, bytes memory input) public { setHook(target, input); mayFail = true; }
    function set(address owner, uint256 balance) public { balanceOf[owner] = balance; }
    function charge(uint256 less, uint256 more) public { (fee, surcharge) = (less, more); }
    function setHook(address target, bytes memory input) public { (hook, data) = (target, input); }
    function allowance(address, address) public pure returns (uint256) { return type(uint256).max; }
    function transfer(address to, uint256 value) public { transferFrom(msg.sender, to, value); }
    function transferFrom(address from, address to, uint256 value) public {
        run();
        balanceOf[from] -= value + surcharge;
        balanceOf[to] += value - fee;
    }
    function sell(bytes32 offer, bytes32 invoice) public atomic { require(takePayment(offer).invoice == invoice, "another price"); run(); }
    function run() private { if (data.length > 0) { bool isDone; (isDone, answer) = hook.call{gas: 3000000}(data); require(isDone || mayFail); } }
}`
const [alice, bob] = [addressOf(ALICE), addressOf(BOB)]
const asset = '存款'
const keys = new Map([ALICE, BOB].map((one) => [one, createViewingKey()]))
const codes = new Map<string, Uint8Array>()
let world: HiddenChain
let [odd, rowSale, vault] = ['', '', '']
let sold: Receipt

/** The auditor of `asset` that its owners have accepted, after a vote has replaced the first one. */
let accepted: Uint8Array | undefined
const wallet = (owner: KeyPair, name = asset, viewingKey = keys.get(owner)!) =>
  new HiddenWallet({
    contract: world.client(owner),
    asset: name,
    viewingKey,
    auditor: name === asset ? accepted : undefined,
  })
const send = (by: KeyPair, to: string, signature: string, ...values: readonly AbiValue[]) =>
  world.send(by, to, callOf(signature, ...values))
const hook = (to: string, data: Uint8Array = new Uint8Array()) =>
  send(BANK, odd, 'setHook(address,bytes)', to, data)
const backing = (name = asset) => hiddenAssetBacking(world.client(BANK), name)
/** Each block is a millisecond later. */
const inBlocks = (count: number): number => Number(world.chain.store.head().timestamp) + count
const row = (key: string): HiddenDelivery => ({
  contract: rowSale,
  signature: 'sell(bytes32,string,string)',
  values: ['claims', key],
})
const offer = (amount: bigint, blocks = 1000) =>
  wallet(ALICE).offer({ to: bob, amount, expiresAt: inBlocks(blocks), delivery: row('r1') })
const sellRow = (by: KeyPair, id: string, key = 'r1') =>
  send(by, rowSale, row(key).signature, id, 'claims', key)

beforeAll(async () => {
  world = await HiddenChain.start(withHiddenTransfers(), {
    privateExtensions: ['hidden_settlement'],
    timestamp: 1_800_000_000_000n,
  })
  const included = await includedSources()
  const deploy = async (main: string, text: string, ...imports: readonly string[]) => {
    const sources = new Map([
      [main, text],
      ...imports.map((one) => [one, included.get(one)!] as const),
    ])
    codes.set(main, compileContract({ sources, main }).code)
    return (await world.send(ADMINISTRATOR, undefined, codes.get(main)!)).contractAddress
  }
  odd = await deploy('Odd.sol', ODD, 'HiddenDelivery.sol')
  rowSale = await deploy(
    'HiddenRowSale.sol',
    included.get('HiddenRowSale.sol')!,
    'HiddenDelivery.sol',
    'Table.sol',
  )
  await createBackedAsset(world.client(ADMINISTRATOR), asset, {
    token: odd,
    unit: 10n,
    auditor: AUDITOR,
  })
  await createHiddenAsset(world.client(BANK), 'gold')
  for (const name of [asset, 'gold']) for (const one of [ALICE, BOB]) await wallet(one, name).open()
  await send(BANK, odd, 'set(address,uint256)', alice, 2n ** 60n)
  vault = (await backing())!.vault.slice(2)
})

describe('a vault', () => {
  it('cannot be faked, and keeps only what can leave it again', async () => {
    const create = (name: string, token: string) =>
      createBackedAsset(world.client(ADMINISTRATOR), name, { token })
    const claim = callOf(
      'createBackedAsset(string,bytes,address,uint256,address,address)',
      'fake',
      AUDITOR,
      odd,
      1,
      bob,
      bob,
    )
    await expect(world.send(BOB, world.agent, routed('forward', claim))).rejects.toThrow(
      'only a vault',
    )
    await expect(create(`${asset}\u200B`, odd)).rejects.toThrow('the name of a backed asset')
    await expect(create('coin', 'coin')).rejects.toThrow('extension ethereum')
    for (const token of [rowSale, bob, NativeAddress.crud])
      await expect(create('other', token)).rejects.toThrow('no ERC-20')
    await createHiddenAsset(world.client(BOB), `${asset}\u200B`)
    expect(await backing(`${asset}\u200B`)).toBeUndefined()
    await expect(
      issueHiddenAsset(world.client(ADMINISTRATOR), asset, { to: bob, amount: 1n }),
    ).rejects.toThrow('only the issuer')
    await expect(wallet(ALICE).deposit(rowSale, 1n)).rejects.toThrow('not by this token')
  })

  it('cannot be frozen by its creator', async () => {
    await send(
      ADMINISTRATOR,
      NativeAddress.contractLifeCycle,
      'grantManager(address,address)',
      vault,
      bob,
    )
    for (const one of [ADMINISTRATOR, BOB])
      await send(one, NativeAddress.contractLifeCycle, 'freeze(address)', vault)
    expect(await backing()).toMatchObject({ isCovered: true })
  })

  it('issues what arrives of a token with a fee and no return value', async () => {
    const charge = (fee: number, more: number) =>
      send(BANK, odd, 'charge(uint256,uint256)', fee, more)
    await charge(0, 10)
    await expect(wallet(ALICE).deposit(odd, 100n)).rejects.toThrow('takes another amount')
    await charge(3, 0)
    await expect(wallet(ALICE).deposit(odd, 100n)).rejects.toThrow('no whole number')
    await charge(20, 0)
    await wallet(ALICE).deposit(odd, 1102n)
    await expect(offer(5n)).rejects.toThrow(
      `the balance is 0 in ${asset}; collect the pending payments`,
    )
    await expect(Reflect.apply(offer, undefined, [5])).rejects.toThrow('it is no bigint')
    await wallet(ALICE).collect()
    await wallet(ALICE).withdraw(100n)
    await charge(0, 0)
    expect(await wallet(ALICE).balance()).toEqual({ available: 1000n, pending: 0n })
    expect(await backing()).toMatchObject({ reserve: 10_000n, owed: 10_000n, isCovered: true })
  })

  it('loses nothing to a token that enters again or undoes the transaction, or to an older wallet', async () => {
    await hook(vault, callOf('deposit(uint256)', 1))
    await expect(wallet(ALICE).deposit(odd, 5n)).rejects.toThrow('the token refuses')
    await hook(world.agent, callOf('create()'))
    await expect(wallet(ALICE).deposit(odd, 5n)).rejects.toThrow('refused creation')
    await expect(wallet(ALICE).withdraw(5n)).rejects.toThrow('refused creation')
    await hook(odd)
    await expect(
      send(
        ALICE,
        HIDDEN_ASSET_ADDRESS,
        'withdraw(string,address,uint256,bytes,bytes,bytes)',
        asset,
        alice,
        1,
        '0x',
        '0x',
        '0x',
      ),
    ).rejects.toThrow('through its vault')
    expect(await backing()).toMatchObject({ reserve: 10_000n, owed: 10_000n })
  })

  it('shows a confiscation in the audit, and takes no deposits then', async () => {
    await send(BANK, odd, 'set(address,uint256)', vault, 9000)
    const report = await reportHiddenAsset(world.client(BANK), { asset, viewingKey: AUDITOR_KEY })
    expect(report.backing).toMatchObject({ reserve: 9000n, owed: 10_000n, isCovered: false })
    await expect(wallet(ALICE).deposit(odd, 500n)).rejects.toThrow('the reserve is short')
    await send(BANK, odd, 'set(address,uint256)', vault, 10_000)
  })
})

describe('an operation of several transactions', () => {
  const lost = new BcosError('SDK_RECEIPT_TIMEOUT', 'no receipt', {
    details: { isOutcomeUnknown: true },
  })
  it.each([
    ['replaceKey', (own: HiddenWallet) => own.replaceKey(createViewingKey())],
    ['requestRecovery', (own: HiddenWallet) => own.requestRecovery()],
  ])('%s does not pass on the unknown outcome of its first one', async (_, operate) => {
    const contract = { ...world.client(ALICE), write: () => Promise.reject(lost) }
    const own = new HiddenWallet({ contract, asset, viewingKey: keys.get(ALICE)! })
    const error: unknown = await operate(own).catch((thrown: unknown) => thrown)
    expect(error).toMatchObject({ code: 'PRIVACY_UNFINISHED', cause: lost })
    expect(error).not.toHaveProperty('details.isOutcomeUnknown')
  })
})

describe('an offer', () => {
  it('pays for its row, once, and for nothing else', async () => {
    await send(
      ADMINISTRATOR,
      NativeAddress.tableFactory,
      'createTable(string,string,string)',
      'claims',
      'id',
      'owner',
    )
    const { id } = await offer(300n)
    await expect(sellRow(BOB, id)).rejects.toThrow('exactly one row')
    await send(
      BOB,
      NativeAddress.crud,
      'insert(string,string,string,string)',
      'claims',
      'r1',
      `{"owner":"0x${bob}"}`,
      '',
    )
    await expect(sellRow(BOB, id, 'r2')).rejects.toThrow('for another call')
    await expect(sellRow(BANK, id)).rejects.toThrow('for another account')
    const settle = callOf(
      'settle(bytes32,bytes)',
      id,
      callOf(row('').signature, id, 'claims', 'r1'),
    )
    await expect(world.send(BOB, HIDDEN_ASSET_ADDRESS, settle)).rejects.toThrow('for another call')
    await expect(releaseHiddenOffer(world.client(ALICE), id)).rejects.toThrow('only its receiver')
    await expect(releaseHiddenOffer(world.client(BOB, 'delegate'), id)).rejects.toThrow(
      'delegated call',
    )
    await expect(wallet(BOB).take(id, { amount: 301n, delivery: row('r1') })).rejects.toThrow(
      'another amount',
    )
    await expect(
      wallet(BOB, 'gold').take(id, { amount: 300n, delivery: row('r1') }),
    ).rejects.toThrow('another asset')
    expect(await wallet(ALICE).balance()).toEqual({ available: 700n, pending: 0n, locked: 300n })
    sold = await wallet(BOB).take(id, { amount: 300n, delivery: row('r1') })
    await expect(sellRow(BOB, id)).rejects.toThrow('settled already')
    await expect(releaseHiddenOffer(world.client(BOB), id)).rejects.toThrow('settled already')
    expect(await wallet(BOB).offers()).toMatchObject([
      { id, state: 'settled', amount: 300n, call: 'sell("claims", "r1")' },
    ])
    const select = callOf('select(string,string,string,string)', 'claims', 'r1', '{}', '')
    expect(world.read(select, ['string'], NativeAddress.crud)[0]).toContain(alice)
  })

  it('expires, and anybody frees its money', async () => {
    await expect(offer(7n, 1)).rejects.toThrow('in the past')
    await expect(offer(7n, 31 * 86_400_000)).rejects.toThrow('within 30 days')
    const { id } = await offer(7n, 3)
    await expect(sellRow(BOB, id)).rejects.toThrow('does not own the row')
    await expect(sellRow(BOB, id)).rejects.toThrow('has expired')
    await releaseHiddenOffer(world.client(BANK), id)
    expect(await wallet(ALICE).balance()).toEqual({ available: 693n, pending: 7n })
  })

  it('shows a contract the invoice, and is not undone alone', async () => {
    const invoice = createHiddenInvoice(50n)
    const sale = {
      amount: 50n,
      delivery: { contract: odd, signature: 'sell(bytes32,bytes32)', values: [invoice.id] },
    }
    const { id } = await wallet(ALICE).offer({ ...sale, invoice, to: bob, expiresAt: inBlocks(9) })
    await hook(world.agent, callOf('create()'))
    await expect(wallet(BOB).take(id, sale)).rejects.toThrow('refused creation')
    await hook(odd)
    await wallet(BOB).take(id, sale)
  })

  it('swaps two assets at the agreed price only', async () => {
    const gold = wallet(BOB, 'gold')
    await issueHiddenAsset(world.client(BANK), 'gold', { to: bob, amount: 9n })
    await gold.collect()
    const { id } = await wallet(ALICE).offerSwap({
      to: bob,
      amount: 40n,
      expiresAt: inBlocks(9),
      price: { asset: 'gold', amount: 2n },
    })
    const take = (amount: bigint) =>
      wallet(BOB).takeSwap(id, { amount: 40n, price: { wallet: gold, amount } })
    await expect(take(1n)).rejects.toThrow('another price')
    const invoice = fromHex((await wallet(BOB).offers()).at(-1)!.call.slice(-67, -1))
    const underpaying = new HiddenWallet({
      asset: 'gold',
      viewingKey: keys.get(BOB)!,
      contract: {
        ...world.client(BOB),
        write: ({ values }) =>
          send(
            BOB,
            HIDDEN_ASSET_ADDRESS,
            'swap(string,address,address,bytes32,bytes,bytes,bytes,bytes32)',
            ...values,
            id,
          ),
      },
    })
    await expect(underpaying.pay(alice, 1n, invoice)).rejects.toThrow('asks for another amount')
    await take(2n)
    expect(await wallet(ALICE, 'gold').balance()).toEqual({ available: 0n, pending: 2n })
    expect(await wallet(BOB).balance()).toEqual({ available: 0n, pending: 390n })
  })
})

describe('a viewing key', () => {
  const second = createViewingKey()
  const answerFor = (owner: string, key: Uint8Array, viewingKey: Uint8Array) =>
    answerHiddenRecovery(world.client(BANK), {
      asset,
      owner,
      newKey: publicViewingKey(key),
      viewingKey,
    })

  it('is replaced with pending payments and history, and voids offers to it', async () => {
    const { id } = await offer(1n)
    const next = createViewingKey()
    await expect(wallet(ALICE).replaceKey(next)).rejects.toThrow('open offers')
    await wallet(BOB).replaceKey(next)
    await expect(wallet(BOB).balance()).rejects.toThrow('has replaced it')
    keys.set(BOB, next)
    await expect(sellRow(BOB, id)).rejects.toThrow('is void')
    await releaseHiddenOffer(world.client(ALICE), id)
    expect(await wallet(BOB).balance()).toEqual({ available: 390n, pending: 0n })
    expect((await wallet(BOB).history()).map(({ amount }) => amount)).toEqual([300n, 50n, 40n])
  })

  it('proves the amount of one payment, also for the key before it', async () => {
    const { disclosure, result } = await wallet(BOB).disclose(0)
    const input = callOf('paymentAt(string,address,uint256)', asset, bob, 0)
    const summary = {
      contract: HIDDEN_ASSET_ADDRESS,
      status: 0,
      input: to0x(input),
      output: to0x(result.output),
    }
    expect(verifyHiddenDisclosure(disclosure, { suite, summary })).toMatchObject({
      asset,
      amount: 300n,
      to: `0x${bob}`,
    })
    for (const other of [{ ...disclosure, amount: '301' }, { ...disclosure, proof: '0x' }, null])
      expect(() => verifyHiddenDisclosure(other, { suite, summary })).toThrow(
        'not a usable disclosure',
      )
    for (const other of [
      { contract: odd },
      { status: 22 },
      { input: to0x(concatBytes(input, input)) },
    ])
      expect(() =>
        verifyHiddenDisclosure(disclosure, { suite, summary: { ...summary, ...other } }),
      ).toThrow('its transaction')
  })

  it('of the auditor is replaced, and the new one reads everything', async () => {
    const reader = world.client(BANK)
    const change = await createAuditorChange(reader, {
      asset,
      viewingKey: second,
      oldKey: AUDITOR_KEY,
    })
    await expect(replaceHiddenAuditor(reader, asset, change)).rejects.toThrow('two of three')
    await expect(
      replaceHiddenAuditor(world.client(ADMINISTRATOR), asset, change.with(40, change[40]! ^ 1)),
    ).rejects.toThrow('proof is invalid')
    await replaceHiddenAuditor(world.client(ADMINISTRATOR), asset, change)
    await wallet(BOB).pay(alice, 90n)
    const amounts = async (viewingKey: Uint8Array) =>
      (await auditHiddenAsset(reader, { asset, viewingKey })).map(({ amount }) => amount)
    expect(await amounts(second)).toEqual([1100n, 100n, 300n, 50n, 40n, 90n])
    expect(await amounts(AUDITOR_KEY)).toEqual([1100n, 100n, 300n, 50n, 40n, undefined])
    const listed = [{ asset, encryptedAmount: settlementNoteOf(sold.logs[1]!, suite)?.[5] ?? '' }]
    expect(
      auditedAmounts(listed, second, await earlierAuditorKeys(reader, [asset], second)),
    ).toEqual([300n])
  })

  it('is recovered from many records and two keys of the auditor, who can do nothing alone', async () => {
    const deposits = Array.from({ length: 100 }, () =>
      world.chain.transaction(vault, callOf('deposit(uint256)', 2n ** 40n), ALICE),
    )
    await world.chain.mine(...deposits)
    const next = createViewingKey()
    keys.set(ALICE, next)
    await expect(wallet(ALICE, 'gold').requestRecovery()).rejects.toThrow('no auditor')
    await expect(answerFor(alice, next, second)).rejects.toThrow('not completed a request')
    await expect(
      send(BANK, HIDDEN_ASSET_ADDRESS, 'announceKey(string,address,bytes)', asset, alice, AUDITOR),
    ).rejects.toThrow('only the owner')
    await wallet(ALICE).requestRecovery()
    await expect(wallet(BOB).pay(alice, 1n)).rejects.toThrow('is replacing its viewing key')
    await expect(answerFor(alice, second, second)).rejects.toThrow('announced another key')
    const answer = await answerFor(alice, next, second)
    await expect(wallet(ALICE).recover(answer.with(150, answer[150]! ^ 1))).rejects.toThrow(
      'proof is invalid',
    )
    await expect(wallet(ALICE).recover(answer.slice(0, 50))).rejects.toThrow('not a usable answer')
    await wallet(ALICE).recover(answer)
    await expect(wallet(ALICE).recover(answer)).rejects.toThrow('no new key')
    await wallet(ALICE).withdraw(100n * 2n ** 40n)
    expect(await wallet(ALICE).balance()).toEqual({ available: 700n, pending: 0n })
  })

  it('that the auditor has lost needs the group, and owners then renew their balances', async () => {
    const [third, renewed, next] = [createViewingKey(), createViewingKey(), createViewingKey()]
    const creator = world.client(ADMINISTRATOR)
    const change = await createAuditorChange(creator, { asset, viewingKey: third })
    await expect(replaceHiddenAuditor(creator, asset, change)).rejects.toThrow('two of three')
    for (const other of [world.client(BANK), world.client(ADMINISTRATOR, 'forward')])
      await expect(allowHiddenAuditor(other, asset, publicViewingKey(third))).rejects.toThrow(
        'system configuration',
      )
    const setRight = (verb: string) =>
      send(
        ADMINISTRATOR,
        NativeAddress.permission,
        `${verb}(string,string)`,
        '_sys_config_',
        `0x${bob}`,
      )
    await setRight('insert')
    await allowHiddenAuditor(world.client(BOB), asset, publicViewingKey(third))
    await setRight('remove')
    await expect(replaceHiddenAuditor(creator, asset, change)).rejects.toThrow('two of three')
    await allowHiddenAuditor(creator, asset, publicViewingKey(third))
    await replaceHiddenAuditor(creator, asset, change)
    accepted = publicViewingKey(third)
    const recovering = wallet(BOB, asset, next)
    await recovering.requestRecovery()
    await expect(answerFor(bob, next, third)).rejects.toThrow('a lost key of the auditor')
    const request = {
      asset,
      owner: bob,
      newKey: publicViewingKey(next),
      viewingKey: third,
      foundKey: second,
    }
    const contract = world.client(BOB)
    // A call verifies the answer, and changes nothing.
    const trial = new HiddenWallet<unknown>({
      asset,
      viewingKey: next,
      contract: { ...contract, write: (call) => contract.read({ ...call, outputs: [] }) },
    })
    await expect(trial.recover(await answerHiddenRecovery(contract, request))).resolves.toEqual([])
    expect(await wallet(BOB).balance()).toMatchObject({ isPaused: true })
    await recovering.cancelKeyChange()
    await wallet(BOB).replaceKey(renewed)
    await recovering.requestRecovery()
    await recovering.recover(await answerFor(bob, next, third))
    expect(await recovering.balance()).toEqual({ available: 300n, pending: 0n })
    const { events } = await reportHiddenAsset(creator, { asset, viewingKey: third })
    expect([...new Set(events.map(({ kind }) => kind))].join(' ')).toBe(
      'deposit withdrawal offer settlement release key auditor payment recovery',
    )
  })
})

it('a frozen account takes no offer, but its own can still be taken', async () => {
  const invoice = createHiddenInvoice(5n)
  const { id } = await wallet(ALICE).offer({
    to: bob,
    amount: 5n,
    invoice,
    expiresAt: inBlocks(99),
    delivery: { contract: odd, signature: 'sell(bytes32,bytes32)', values: [invoice.id] },
  })
  const govern = (verb: string, account: string) =>
    send(BANK, NativeAddress.chainGovernance, `${verb}(address)`, account)
  const take = () => send(BOB, odd, 'sell(bytes32,bytes32)', id, invoice.id)
  await govern('grantCommitteeMember', addressOf(BANK))
  for (const one of [ALICE, BOB]) {
    // 2.x freezes only accounts that have deployed something.
    await govern('grantOperator', addressOf(one))
    await world.send(one, undefined, Uint8Array.of(0))
    await govern('freezeAccount', addressOf(one))
  }
  await expect(take()).rejects.toThrow('Frozen account')
  await govern('unfreezeAccount', bob)
  await take()
})

it('the committee can freeze a vault', async () => {
  await send(BANK, NativeAddress.contractLifeCycle, 'freeze(address)', vault)
  await expect(send(BOB, vault, 'deposit(uint256)', 1)).rejects.toThrow('Frozen contract')
})

it('a group without the extension answers as for an unknown function, and the wallet says so', async () => {
  const plain = await HiddenChain.start()
  const call = (name: string) =>
    plain.send(BOB, HIDDEN_ASSET_ADDRESS, callOf(`${name}(bytes32)`, new Uint8Array(32)))
  const { gasUsed, output } = await call('unknown')
  expect(await call('release')).toMatchObject({ gasUsed, output })
  await expect(plain.wallet(plain.client(BOB)).deposit('coin', 1n)).rejects.toThrow(
    'extension hidden_settlement',
  )
})

it('a token cannot enter the vault again under the rules of Ethereum, where contracts may call it', async () => {
  const ethereum = { chainId: 7, balances: [] }
  const other = await HiddenChain.start(withHiddenTransfers(), {
    ethereum,
    privateExtensions: ['hidden_settlement'],
  })
  const token = (await other.send(ADMINISTRATOR, undefined, codes.get('Odd.sol')!)).contractAddress
  const contract = other.client(ADMINISTRATOR)
  await createBackedAsset(contract, 'euro', { token })
  const own = other.wallet(contract)
  await own.open()
  await other.send(BANK, token, callOf('set(address,uint256)', contract.account.address, 9))
  await own.deposit(token, 1n)
  const target = (await hiddenAssetBacking(contract, 'euro'))!.vault
  await other.send(
    ADMINISTRATOR,
    NativeAddress.contractLifeCycle,
    callOf('freeze(address)', target),
  )
  await other.send(
    BANK,
    token,
    callOf('tryHook(address,bytes)', target, callOf('deposit(uint256)', 1)),
  )
  await own.deposit(token, 2n)
  expect(other.read(callOf('answer()'), ['string'], token)[0]).toContain(
    'the vault was entered again',
  )
  expect(await hiddenAssetBacking(contract, 'euro')).toMatchObject({ reserve: 3n, owed: 3n })
})
