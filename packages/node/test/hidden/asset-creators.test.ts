/** With the extension `asset_creators`, the issuer of an asset of `asset create` counts as its creator (protocol/hidden-settlement §10). */
import { Buffer } from 'node:buffer'
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import {
  type Call,
  type Party,
  partyOf,
  setAccount,
  setMember,
  suites,
} from '@bcos-ts/fixtures/node/closed-chain'
import {
  createAuditorChange,
  HIDDEN_ASSET_ADDRESS,
  hiddenAssetAuditor,
  publicViewingKey,
  replaceHiddenAuditor,
  requireHiddenAuditor,
} from '@bcos-ts/privacy'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { SUCCESSOR_CALL, SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { SHIPPED } from '@bcos-ts/service/internal'
import { describe, expect, it } from 'vitest'
import { HiddenGroup } from './hidden-group.ts'

const REGULATOR = publicViewingKey(new Uint8Array(32).fill(8))
const NEW_KEY = new Uint8Array(32).fill(9)
const NEW_AUDITOR = publicViewingKey(NEW_KEY)
const EXTENSIONS = ['ownership', 'asset_creators'] as const
const [a, b, c, firm, heir, newRoot] = [1, 2, 3, 4, 5, 6].map((digit) => partyOf(digit)) as [
  Party,
  Party,
  Party,
  Party,
  Party,
  Party,
]
const members = (signature: string, ...parties: readonly Party[]): Call => [
  GROUP_MEMBERS_ADDRESS,
  signature,
  ...parties.map(({ address }) => address),
]

function creationOf({ chain }: HiddenGroup, contract: string): Uint8Array {
  const code = Buffer.from(SHIPPED[`${contract} ${chain.suite.name}`]!, 'base64')
  // The hidden issuer ignores the last argument.
  return concatBytes(
    code,
    encodeAbi(['string', 'uint8', 'bytes', 'bool'], ['cny', 2, REGULATOR, true]),
  )
}

/** `firm` is an account of `a`, and has created `cny`. Resolves with the group and the address of the contract. */
async function withAsset(init: Parameters<typeof HiddenGroup.open>[0]) {
  const group = await HiddenGroup.open(init)
  await group.send(a, setAccount(firm, 'write'))
  await group.send(firm, members('setOwner(address)', a))
  return [group, await group.chain.deploy(firm, creationOf(group, 'HiddenIssuer'))] as const
}

async function vote(group: HiddenGroup, voters: readonly Party[]) {
  for (const by of voters)
    await requireHiddenAuditor(group.client(by), NEW_AUDITOR, { endsEarlierKeys: true })
}

/** Without the old key. With `retired`, the sender acts as its successor. */
async function replace(group: HiddenGroup, by: Party, retired?: Party) {
  const own = group.client(by)
  const change = await createAuditorChange(own, { asset: 'cny', viewingKey: NEW_KEY })
  const write: typeof own.write = ({ signature, values }) => {
    const data = group.chain.dataOf([HIDDEN_ASSET_ADDRESS, signature, ...values])
    const call = [retired?.address ?? '', HIDDEN_ASSET_ADDRESS, 0, data] as const
    return group.send(by, [SUCCESSORS_ADDRESS, SUCCESSOR_CALL, ...call])
  }
  return replaceHiddenAuditor(retired === undefined ? own : { ...own, write }, 'cny', change)
}

/** `a` gets the root key `newRoot`, which gives `firm` the successor `heir`. */
async function replaceRootKey(group: HiddenGroup): Promise<void> {
  await group.chain.sendAll([b, c], setMember(a, 'none'))
  await group.chain.sendAll([b, c], setMember(newRoot, 'sealer'))
  await group.chain.sendAll([b, c], members('replaceMember(address,address)', a, newRoot))
  await group.send(newRoot, setAccount(heir, 'write'))
  await group.send(newRoot, members('retireAccount(address,address)', firm, heir))
}

describe.each([suites.standard, suites.guomi])('with the suite $name', (suite) => {
  it.each(['HiddenIssuer', 'PublicAsset', 'RedeemableAsset'])(
    'the issuer of a %s and the vote replace its auditor, and neither does alone',
    async (contract) => {
      const [issuer, other] = [partyOf(1, suite), partyOf(2, suite)]
      const group = await HiddenGroup.open({
        sealers: [issuer, other],
        suite,
        extensions: EXTENSIONS,
      })
      await group.chain.deploy(issuer, creationOf(group, contract))
      await expect(replace(group, issuer)).rejects.toThrow('two of three')
      await vote(group, [issuer, other])
      await expect(replace(group, other)).rejects.toThrow('two of three')
      const { blockNumber } = await replace(group, issuer)
      expect(await hiddenAssetAuditor(group.client(other), 'cny')).toMatchObject({
        key: NEW_AUDITOR,
        replacedIn: blockNumber,
      })
    },
  )
})

describe('an asset of "asset create"', () => {
  it('from before the vote on the extension gets a new auditor after it, and is paid again', async () => {
    const [group, issuer] = await withAsset({ sealers: [a, b] })
    for (const owner of [a, b]) await group.wallet(owner).open()
    await group.send(firm, [issuer, 'issue(address,uint256)', a.address, 100])
    await group.wallet(a).collect()
    await vote(group, [a, b])
    await expect(group.wallet(a).pay(b.address, 1n)).rejects.toThrow('can only be withdrawn')
    await expect(replace(group, firm)).rejects.toThrow('two of three')
    await group.adopt('asset_creators')
    await replace(group, firm)
    const payer = group.wallet(a)
    await expect(payer.pay(b.address, 1n)).rejects.toThrow('pass it to acceptAuditor')
    payer.acceptAuditor((await hiddenAssetAuditor(group.client(a), 'cny')).key)
    await payer.pay(b.address, 1n)
    await group.send(firm, [issuer, 'issue(address,uint256)', b.address, 5])
    expect(await group.wallet(b).balance()).toMatchObject({ pending: 6n })
  })

  it('follows its issuer to a new account and a new root key', async () => {
    const [group] = await withAsset({ sealers: [a, b, c], extensions: EXTENSIONS })
    await replaceRootKey(group)
    await vote(group, [b, c])
    await expect(replace(group, firm)).rejects.toThrow('is retired')
    await expect(replace(group, b, firm)).rejects.toThrow('successor')
    await replace(group, heir, firm)
  })

  it('gets no auditor from an issuer that is the only voter, also after its new root key', async () => {
    const [alone] = await withAsset({ sealers: [a], extensions: EXTENSIONS })
    await vote(alone, [a])
    await expect(replace(alone, firm)).rejects.toThrow('the only voter')
    const [group] = await withAsset({ sealers: [a, b, c], extensions: EXTENSIONS })
    await replaceRootKey(group)
    await group.chain.sendAll([newRoot, c], setMember(b, 'observer'))
    await group.chain.sendAll([newRoot, c], setMember(c, 'observer'))
    await vote(group, [newRoot])
    await expect(replace(group, heir, firm)).rejects.toThrow('the only voter')
  })

  it('gets no auditor from those who have removed its issuer, and they can keep it payable', async () => {
    const [group, issuer] = await withAsset({ sealers: [a, b, c], extensions: EXTENSIONS })
    await group.wallet(b).open()
    await group.send(firm, [issuer, 'issue(address,uint256)', b.address, 100])
    await group.wallet(b).collect()
    await group.chain.sendAll([b, c], setMember(a, 'none'))
    await vote(group, [b, c])
    await expect(replace(group, b)).rejects.toThrow('two of three')
    for (const key of [REGULATOR, NEW_AUDITOR])
      for (const by of [b, c]) await requireHiddenAuditor(group.client(by), key)
    await group.wallet(b).pay(b.address, 1n)
    await group.send(b, setAccount(firm, 'write'))
    await replace(group, firm)
  })
})

it('a contract with other code stays the creator of its asset', async () => {
  const group = await HiddenGroup.open({ sealers: [a, b], extensions: EXTENSIONS })
  const changed = Buffer.from(creationOf(group, 'HiddenIssuer'))
  changed.write('ONLY', changed.indexOf('only the creator'))
  await group.chain.deploy(a, changed)
  await vote(group, [a, b])
  await expect(replace(group, a)).rejects.toThrow('two of three')
})

/** `createAuditorChange` has made it for `cny` and the new key. Proofs are random, so the chain below needs a recorded one. */
const RECORDED_CHANGE =
  '0256b328b30c8bf5839e24058747879408bdb36241dc9c2e7c619faa12b2920967fe18c202dbfe29833656f96c46cb8a48955bf354679e692b6834735e4bb877d46b273e86eb6da1ce4ed696150fdecc81f347cb460c8cae1b59cf8bfc00b34274'

it('a chain keeps its states and receipts on both sides of the vote', async () => {
  const [group] = await withAsset({ sealers: [a, b] })
  const send = () => replaceHiddenAuditor(group.client(firm), 'cny', fromHex(RECORDED_CHANGE))
  const headHash = () => toHex(group.chain.chain.store.headHash())
  await vote(group, [a, b])
  await expect(send()).rejects.toThrow('two of three')
  expect(headHash()).toMatchInlineSnapshot(
    `"10086955861851382a88c2e20266cf74395ebb5a836099f8f389c6d7bb4b65a2"`,
  )
  await group.adopt('asset_creators')
  await send()
  expect(headHash()).toMatchInlineSnapshot(
    `"ec24366b9f333199abf5a4481cb658867135ca26bf18c1148fec9eaf1df68e99"`,
  )
})
