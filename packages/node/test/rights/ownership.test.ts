/** Owners, retired keys and successors in a closed group (protocol/ownership). Each block also runs in lanes. */
import { bigIntToBytes, concatBytes, EMPTY_BYTES, toHex, utf8 } from '@bcos-ts/common/internal'
import {
  ClosedChain,
  type Party,
  partyOf,
  setAccount,
  suites,
} from '@bcos-ts/fixtures/node/closed-chain'
import { at, callData, forwarder, RETURN_TOP } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  authorization,
  CHAIN_ID,
  ETHER,
  Group,
  textOf,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { suite } from '@bcos-ts/fixtures/node/memory-chain'
import { type AbiValue, decodeAbi } from '@bcos-ts/protocol/abi'
import {
  type Address,
  type ExtensionName,
  GROUP_MEMBERS_ADDRESS as MEMBERS,
  ResultCode,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { describe, expect, it } from 'vitest'

const [BANK, RIVAL, THIRD] = [partyOf(11), partyOf(12), partyOf(13)]
const [OLD, NEW, NEWER, CUSTOMER] = [partyOf(21), partyOf(22), partyOf(23), partyOf(24)]
const NEW_ROOT = partyOf(31)
/** Returns its caller plus twice the origin, so that both show. */
const WHO = `33 32 80 01 01 ${RETURN_TOP}`.replaceAll(' ', '')
const RETIRED = `The account 0x${OLD.address} is retired.`
const number = (address: Address): bigint => BigInt(`0x${address}`)

class World {
  readonly group: Group

  private constructor(group: Group) {
    this.group = group
  }

  /** The bank has registered all accounts, and owns {@link OLD}. */
  static async open(hasEthereum: boolean, extensions: readonly ExtensionName[] = ['ownership']) {
    const ethereum = { chainId: CHAIN_ID, balances: [[OLD.address, ETHER] as const] }
    const group = await Group.open({
      sealers: [BANK, RIVAL, THIRD],
      isOpen: false,
      extensions,
      ...(hasEthereum ? { ethereum } : { isLater: true }),
    })
    const world = new World(group)
    const all = [OLD, NEW, NEWER, CUSTOMER].map(({ address }) => address).join()
    await world.ask(BANK, 'setAccounts(string,string)', all, 'write')
    await world.ask(OLD, 'setOwner(address)', BANK.address)
    return world
  }

  ask(by: Party, signature: string, ...values: readonly AbiValue[]) {
    return this.group.send(by, MEMBERS, callData(signature, ...values))
  }

  /** Two of the three sealers vote. Resolves with both results. */
  async decide(to: Address, signature: string, ...values: readonly AbiValue[]) {
    const data = callData(signature, ...values)
    return [await this.group.send(RIVAL, to, data), await this.group.send(THIRD, to, data)]
  }

  register(by: Party, { address }: Party, right = 'write') {
    return this.ask(by, 'setAccounts(string,string)', address, right)
  }

  retire(by: Party, { address }: Party, successor?: Party) {
    return this.ask(
      by,
      'retireAccount(address,address)',
      address,
      successor?.address ?? ZERO_ADDRESS,
    )
  }

  callAs(by: Party, account: Party, to: Address, { data = EMPTY_BYTES, value = 0n } = {}) {
    const call = callData('callAs(address,address,uint256,bytes)', account.address, to, value, data)
    return this.group.one(this.group.older(by, { to: SUCCESSORS_ADDRESS, data: call }))
  }

  /** `writes`, or why not. */
  async tries(by: Party): Promise<string> {
    const result = await this.ask(by, 'describe()')
    return typeof result === 'number' ? 'writes' : result
  }

  ownerOf({ address }: Party) {
    const request = { from: BANK.address, to: MEMBERS, value: 0n }
    const data = callData('ownerOf(address)', address)
    const { output } = this.group.base.chain.executor.call({ ...request, data })
    return decodeAbi(['address', 'bool', 'address'], output)
      .map(String)
      .join(' ')
      .replaceAll('0x', '')
  }

  /** What ECRECOVER returns for a signature of this key. */
  recovers({ keys }: Party): bigint {
    const digest = suite.hash(utf8('a permit'))
    const signature = suite.sign(digest, keys)
    const v = bigIntToBytes(BigInt(27 + signature[64]!), 32)
    return this.group.read(at(1), concatBytes(digest, v, signature.subarray(0, 64)))
  }
}

describe.each([false, true])('a closed group with ethereum=%s', (hasEthereum) => {
  it('lets no other member revive a key that its owner has retired', async () => {
    const world = await World.open(hasEthereum)
    expect(await world.register(RIVAL, OLD, 'vote')).toBe(1)
    expect(await world.retire(BANK, OLD, NEW)).toBe(1)
    const refusal = `${RETIRED} Its successor is 0x${NEW.address}.`
    expect(await world.tries(OLD)).toBe(refusal)
    for (const by of [RIVAL, BANK])
      expect(await world.register(by, OLD)).toBe(`${refusal} It cannot be registered.`)
    expect(await world.tries(OLD)).toBe(refusal)
  })

  it('ends all rights when the owner unregisters its account, until it registers it again', async () => {
    const world = await World.open(hasEthereum)
    await world.register(RIVAL, OLD)
    await world.register(BANK, OLD, 'none')
    expect(await world.register(RIVAL, OLD)).toContain(`${RETIRED} It has no successor.`)
    expect(await world.tries(OLD)).toContain(RETIRED)
    await world.register(BANK, OLD)
    expect(await world.tries(OLD)).toBe('writes')
  })

  it('lets no member block or take an account that has not accepted it', async () => {
    const world = await World.open(hasEthereum)
    for (const account of [OLD, CUSTOMER]) {
      for (const right of ['write', 'none']) await world.register(RIVAL, account, right)
      expect(await world.tries(account)).toBe('writes')
    }
    await world.register(RIVAL, NEW)
    expect(await world.retire(RIVAL, OLD, NEW)).toContain('Only the owner')
    expect(await world.retire(RIVAL, OLD)).toContain('Only the owner')
    expect(await world.retire(BANK, CUSTOMER, NEW)).toContain('Only the owner')
    expect(await world.retire(RIVAL, CUSTOMER)).toBe(ResultCode.voteCounted)
    expect(await world.retire(RIVAL, BANK)).toContain('own account of a member')
    expect(await world.tries(CUSTOMER)).toBe('writes')
  })

  it('lets a thief neither change the owner nor name one that has not registered the key', async () => {
    const world = await World.open(hasEthereum)
    await world.register(RIVAL, OLD)
    expect(await world.ask(OLD, 'setOwner(address)', RIVAL.address)).toContain('has an owner')
    expect(await world.ask(NEW, 'setOwner(address)', RIVAL.address)).toContain('has registered')
    await world.register(RIVAL, NEW)
    await world.register(BANK, NEW, 'none')
    expect(await world.ask(NEW, 'setOwner(address)', RIVAL.address)).toContain('first')
    await world.register(RIVAL, BANK)
    expect(await world.ask(BANK, 'setOwner(address)', RIVAL.address)).toContain('no other owner')
    const wallet = await world.group.deploy(forwarder('call', MEMBERS), CUSTOMER)
    const data = callData('setOwner(address)', BANK.address)
    expect(await world.group.send(NEW, wallet, data)).toMatch(/Send the transaction directly/)
  })

  it('ends the open votes of an account with its right', async () => {
    const world = await World.open(hasEthereum)
    const data = callData('setValueByKey(string,string)', 'tx_count_limit', '5')
    const votes = (by: Party) => world.group.send(by, at(0x1000), data)
    for (const one of [OLD, NEW]) await world.register(BANK, one, 'vote')
    expect(await votes(OLD)).toBe(ResultCode.voteCounted)
    await world.retire(BANK, OLD, NEW)
    expect([await votes(RIVAL), await votes(NEW)]).toEqual([ResultCode.voteCounted, 1])
  })

  it('retires an account without an owner by vote, and releases any by vote', async () => {
    const world = await World.open(hasEthereum)
    const votes = [ResultCode.voteCounted, 1]
    expect(
      await world.decide(MEMBERS, 'retireAccount(address,address)', CUSTOMER.address, ZERO_ADDRESS),
    ).toEqual(votes)
    expect(await world.register(BANK, CUSTOMER)).toContain('is retired')
    await world.retire(BANK, OLD, NEW)
    for (const one of [CUSTOMER, OLD]) {
      expect(await world.decide(MEMBERS, 'releaseAccount(address)', one.address)).toEqual(votes)
      await world.register(RIVAL, one)
      expect(await world.tries(one)).toBe('writes')
    }
    expect(textOf(await world.callAs(NEW, OLD, MEMBERS))).toContain('is not retired')
  })

  it('lets only the last successor call in the name of the account, and logs who it was', async () => {
    const world = await World.open(hasEthereum)
    const who = await world.group.deploy(WHO, CUSTOMER)
    expect(textOf(await world.callAs(NEW, OLD, who))).toContain('is not retired')
    await world.retire(BANK, OLD, NEW)
    expect(textOf(await world.callAs(CUSTOMER, OLD, who))).toContain(NEW.address)
    const { output, logs } = await world.callAs(NEW, OLD, who)
    expect(number(toHex(output))).toBe(3n * number(OLD.address))
    expect(
      logs.map(({ address, topics }) => [address].concat(topics.map((one) => toHex(one)))),
    ).toEqual([
      [
        SUCCESSORS_ADDRESS,
        toHex(suite.hash(utf8('CalledAs(address,address)'))),
        ...[OLD, NEW].map(({ address }) => address.padStart(64, '0')),
      ],
    ])
    await world.ask(NEW, 'setOwner(address)', BANK.address)
    await world.retire(BANK, NEW, NEWER)
    expect(textOf(await world.callAs(NEW, OLD, who))).toContain('is retired')
    expect((await world.callAs(NEWER, OLD, who)).status).toBe(0)
    expect(await world.retire(BANK, NEW, OLD)).toContain('has registered')
  })

  it('gives a contract that the successor calls no power over the retired account', async () => {
    const world = await World.open(hasEthereum)
    await world.retire(BANK, OLD, NEW)
    const trap = await world.group.deploy(forwarder('call', SUCCESSORS_ADDRESS), CUSTOMER)
    const data = callData(
      'callAs(address,address,uint256,bytes)',
      OLD.address,
      at(4),
      0,
      EMPTY_BYTES,
    )
    expect(await world.group.send(NEW, trap, data)).toContain('directly')
  })

  it.each([OLD, NEW])(
    'freezes an account that has never deployed, and no successor overrides that',
    async (frozen) => {
      const world = await World.open(hasEthereum)
      const who = await world.group.deploy(WHO, CUSTOMER)
      await world.retire(BANK, OLD, NEW)
      await world.decide(at(0x1008), 'freezeAccount(address)', frozen.address)
      expect(textOf(await world.callAs(NEW, OLD, who))).toBe(`Frozen account:0x${frozen.address}`)
      await world.decide(at(0x1008), 'unfreezeAccount(address)', frozen.address)
      expect((await world.callAs(NEW, OLD, who)).status).toBe(0)
    },
  )

  it('voids the signatures of a retired key', async () => {
    const world = await World.open(hasEthereum)
    expect(world.recovers(OLD)).toBe(number(OLD.address))
    await world.retire(BANK, OLD, NEW)
    expect([world.recovers(OLD), world.recovers(NEW)]).toEqual([0n, number(NEW.address)])
  })

  it('voids the signatures of a key while it is frozen', async () => {
    const world = await World.open(hasEthereum)
    await world.decide(at(0x1008), 'freezeAccount(address)', CUSTOMER.address)
    expect(world.recovers(CUSTOMER)).toBe(0n)
    await world.decide(at(0x1008), 'unfreezeAccount(address)', CUSTOMER.address)
    expect(world.recovers(CUSTOMER)).toBe(number(CUSTOMER.address))
  })

  it('passes the accounts of a member to its new root key, and retires the old one', async () => {
    const world = await World.open(hasEthereum)
    const who = await world.group.deploy(WHO, CUSTOMER)
    const setMember = ({ address, nodeId }: Party, role: string) =>
      world.decide(MEMBERS, 'setMember(address,string,string)', address, role, nodeId)
    const replace = (former: Party) =>
      world.decide(MEMBERS, 'replaceMember(address,address)', former.address, NEW_ROOT.address)
    await setMember(BANK, 'none')
    expect(await world.register(RIVAL, BANK)).toContain('is retired')
    await setMember(NEW_ROOT, 'sealer')
    expect(await replace(BANK)).toEqual([ResultCode.voteCounted, 1])
    expect(await world.tries(OLD)).not.toBe('writes')
    expect(world.ownerOf(OLD)).toBe(`${NEW_ROOT.address} false ${ZERO_ADDRESS}`)
    await world.register(NEW_ROOT, NEW)
    await world.retire(NEW_ROOT, OLD, NEW)
    expect((await world.callAs(NEW, OLD, who)).status).toBe(0)
    expect((await world.callAs(NEW_ROOT, BANK, who)).status).toBe(0)
    expect((await setMember(BANK, 'observer'))[0]).toContain('has been replaced')
    // An address that never was a member has agreed to nothing.
    await replace(CUSTOMER)
    expect(textOf(await world.callAs(NEW_ROOT, CUSTOMER, who))).toContain('no successor')
  })

  it('lets no vote take an account or a contract by making it a member', async () => {
    const world = await World.open(hasEthereum)
    const who = await world.group.deploy(WHO, CUSTOMER)
    for (const victim of [CUSTOMER, { ...CUSTOMER, address: who }]) {
      const { address, nodeId } = victim
      for (const role of ['observer', 'none'])
        await world.decide(MEMBERS, 'setMember(address,string,string)', address, role, nodeId)
      await world.decide(MEMBERS, 'replaceMember(address,address)', address, RIVAL.address)
      expect(await world.retire(RIVAL, victim, RIVAL)).toContain('Only the owner')
      expect(textOf(await world.callAs(RIVAL, victim, who))).toContain('no successor')
    }
  })

  it('lets no other member keep a successor in power that the owner has unregistered', async () => {
    const world = await World.open(hasEthereum)
    const who = await world.group.deploy(WHO, CUSTOMER)
    await world.retire(BANK, OLD, NEW)
    await world.register(BANK, NEW, 'none')
    for (const one of [NEW, partyOf(25)]) await world.register(RIVAL, one)
    expect(textOf(await world.callAs(NEW, OLD, who))).toContain('the owner has registered it')
    await world.ask(NEW, 'setOwner(address)', RIVAL.address)
    await world.retire(RIVAL, NEW, RIVAL)
    expect(textOf(await world.callAs(RIVAL, OLD, who))).toContain('the owner has registered it')
    await world.retire(BANK, OLD, NEWER)
    expect((await world.callAs(NEWER, OLD, who)).status).toBe(0)
  })

  it('retires by vote an account whose owner cannot write', async () => {
    const world = await World.open(hasEthereum)
    const { address, nodeId } = BANK
    await world.register(RIVAL, OLD)
    await world.decide(MEMBERS, 'setMember(address,string,string)', address, 'observer', nodeId)
    await world.decide(MEMBERS, 'retireAccount(address,address)', OLD.address, ZERO_ADDRESS)
    expect(await world.tries(OLD)).toContain(RETIRED)
  })

  it('has none of these rules without the extension', async () => {
    const world = await World.open(hasEthereum, [])
    expect(await world.retire(BANK, OLD, NEW)).toBe(ResultCode.unknownFunction)
    await world.register(BANK, OLD, 'none')
    await world.register(RIVAL, OLD)
    expect(await world.tries(OLD)).toBe('writes')
  })
})

describe('the coin of a retired account', () => {
  it('is not burnt as the fee of a transaction that a leader proposes', async () => {
    const world = await World.open(true)
    const { group } = world
    await world.decide(at(0x4003), 'setGasPrice(uint256)', 1000)
    await world.retire(BANK, OLD, NEW)
    const receipt = await group.one(group.eth(OLD, { to: at(4), fee: 1000n }))
    expect(textOf(receipt)).toContain(RETIRED)
    expect([group.balanceOf(OLD.address), group.nonceOf(OLD.address)]).toEqual([ETHER, 0n])
  })

  it('moves only by its successor, and nobody pays more to it', async () => {
    const world = await World.open(true)
    const { group } = world
    await world.retire(BANK, OLD, NEW)
    const pay = (value: bigint) => world.callAs(NEW, OLD, NEW.address, { value })
    expect(textOf(await pay(ETHER + 1n))).toContain('insufficient funds')
    expect((await pay(ETHER)).status).toBe(0)
    expect(textOf(await group.one(group.eth(NEW, { to: OLD.address, value: 1n })))).toContain(
      RETIRED,
    )
    expect([OLD, NEW].map(({ address }) => group.balanceOf(address))).toEqual([0n, ETHER])
  })
})

describe.each([
  ['retired', (world: World) => world.retire(BANK, OLD, NEW), OLD],
  ['unregistered', (world: World) => world.register(BANK, NEWER, 'none'), NEWER],
] as const)('the delegation of a key that is %s', (_, end, stolen) => {
  async function withWallet() {
    const world = await World.open(true)
    const { group } = world
    const wallet = await group.deploy(
      forwarder('call', await group.deploy(WHO, CUSTOMER)),
      CUSTOMER,
    )
    const delegate = (by: Party) =>
      group.one(group.eth(CUSTOMER, { to: at(4), authorizations: [authorization(by, wallet, 0n)] }))
    const run = (by: Party) => group.one(group.eth(CUSTOMER, { to: by.address, data: utf8('run') }))
    return { world, delegate, run }
  }

  it('is not accepted', async () => {
    const { world, delegate, run } = await withWallet()
    await end(world)
    await delegate(stolen)
    expect([world.group.nonceOf(stolen.address), (await run(stolen)).output.length]).toEqual([
      0n,
      0,
    ])
  })

  it('runs no code any more, while a sponsored wallet that was never registered still does', async () => {
    const { world, delegate, run } = await withWallet()
    const sponsored = partyOf(40)
    for (const one of [stolen, sponsored]) await delegate(one)
    expect((await run(stolen)).output).toHaveLength(32)
    await end(world)
    expect(textOf(await run(stolen))).toContain('runs no code')
    expect((await run(sponsored)).output).toHaveLength(32)
    const plain = await world.group.one(world.group.eth(CUSTOMER, { to: stolen.address }))
    expect([plain.status, plain.output.length]).toEqual([0, 0])
  })
})

it('voids the SM2 signatures of a frozen or retired key', async () => {
  const { guomi } = suites
  const [bank, account] = [partyOf(1, guomi), partyOf(2, guomi)]
  const chain = await ClosedChain.open({ sealers: [bank], suite: guomi, extensions: ['ownership'] })
  const digest = guomi.hash(utf8('a permit'))
  const signature = guomi.sign(digest, account.keys)
  const verify = () =>
    chain.send(bank, [
      at(0x5006),
      'sm2Verify(bytes32,bytes,bytes32,bytes32)',
      digest,
      account.keys.publicKey,
      signature.subarray(0, 32),
      signature.subarray(32, 64),
    ])
  await chain.send(bank, setAccount(account, 'write'))
  await chain.send(account, [MEMBERS, 'setOwner(address)', bank.address])
  await chain.send(bank, [at(0x1008), 'freezeAccount(address)', account.address])
  expect(await verify()).toBe(0)
  await chain.send(bank, [at(0x1008), 'unfreezeAccount(address)', account.address])
  expect(await verify()).toBe(1)
  await chain.send(bank, setAccount(account, 'none'))
  expect(await verify()).toBe(0)
})
