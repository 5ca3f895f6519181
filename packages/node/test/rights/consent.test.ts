/** Two of three sealers send what they like to a chain with the extension `consent` (protocol/consent). */
import { EMPTY_BYTES, utf8 } from '@bcos-ts/common/internal'
import {
  type Call,
  ClosedChain,
  type ClosedChainInit,
  type Party,
  partyOf,
  setAccount,
  setMember,
  suites,
} from '@bcos-ts/fixtures/node/closed-chain'
import { GROUP_MEMBERS_ADDRESS as MEMBERS, ResultCode } from '@bcos-ts/protocol/internal'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import { decodeMandate, encodeMandate, type Mandate } from '@bcos-ts/protocol/internal/groups'
import { describe, expect, it } from 'vitest'

const ALLIANCE = 'ab'.repeat(32)
const FOREIGN = 'cd'.repeat(32)
const NO_CONSENT = /either the recovery key nor the trustee/
const RECEIPT: Call = [DOCUMENTS_ADDRESS, 'acknowledge(bytes32)', new Uint8Array(32)]
const replace = (former: Party, next: Party): Call => [
  MEMBERS,
  'replaceMember(address,address)',
  former.address,
  next.address,
]

describe.each([suites.standard, suites.guomi])('a majority, with the suite $name,', (suite) => {
  const party = (digit: number) => partyOf(digit, suite)
  const [a, b, bank, till, file] = [party(1), party(2), party(3), party(4), party(5)]
  const [trustee, next, puppet] = [party(6), party(7), party(8)]
  const release: Call = [MEMBERS, 'releaseAccount(address)', till.address]
  const takeTill = ({ address }: Party): Call => [
    MEMBERS,
    'retireAccount(address,address)',
    till.address,
    address,
  ]
  const sign = (text: string, by?: Party) =>
    by ? suite.sign(suite.hash(utf8(`consent of a member\n${text}`)), by.keys) : EMPTY_BYTES

  function mandate(by: Party, fields: Partial<Mandate> = {}, consenter?: Party): Call {
    const first = { alliance: ALLIANCE, member: by.address, number: 1 }
    const text = encodeMandate({
      ...first,
      recoveryKey: file.address,
      trustee: trustee.address,
      ...fields,
    })
    return [MEMBERS, 'setMandate(string,bytes,bytes)', text, sign(text, by), sign(text, consenter)]
  }

  function nodes(by: Party, number: number, { nodeId }: Party, alliance = ALLIANCE): Call {
    const text = `nodes:${alliance}:${by.address}:${number}:${nodeId}`
    return [MEMBERS, 'setNodes(string,bytes)', text, sign(text, by)]
  }

  async function open(init: Partial<ClosedChainInit> = {}, isPrepared = true) {
    const chain = await ClosedChain.open({
      sealers: [a, b, bank],
      suite,
      extensions: ['ownership', 'consent', 'own_mandates'],
      ...init,
    })
    await chain.send(bank, setAccount(till, 'write'))
    await chain.send(till, [MEMBERS, 'setOwner(address)', bank.address])
    if (isPrepared) expect(await chain.send(bank, mandate(bank))).toBe(1)
    const decide = async (call: Call) => (await chain.sendAll([a, b], call))[1]
    const seat = async (from: Party, to: Party) => {
      await decide(setMember(from, 'none'))
      await decide(setMember(to, 'sealer'))
    }
    return { chain, decide, seat }
  }

  it('removes a member, and gets none of its accounts', async () => {
    const { chain, decide, seat } = await open()
    await seat(bank, puppet)
    expect(await decide(replace(bank, puppet))).toMatch(NO_CONSENT)
    expect(await decide(release)).toMatch(/owner of this account must ask/)
    expect(await decide(setMember(till, 'observer'))).toMatch(/belongs to a member/)
    expect(await chain.send(puppet, takeTill(puppet))).toMatch(/Only the owner/)
  })

  it('changes no mandate, not even with the root key of its member', async () => {
    const { decide } = await open()
    const change = { number: 2, trustee: a.address }
    expect(await decide(mandate(a, { ...change, member: bank.address }))).toMatch(/has not signed/)
    for (const by of [undefined, a, bank])
      expect(await decide(mandate(bank, change, by))).toMatch(NO_CONSENT)
    await decide(mandate(puppet, { trustee: a.address }))
    await decide(mandate(bank, { ...change, former: puppet.address }, a))
    expect(await decide(mandate(bank, { ...change, number: 3 }, a))).toMatch(NO_CONSENT)
    expect(await decide(mandate(bank, change, file))).toBe(1)
  })

  it.each([file, trustee])(
    'uses a consent only for its key, its alliance and its turn (%#)',
    async (by) => {
      const { chain, decide, seat } = await open()
      const terms = { number: 2, former: bank.address }
      for (const wrong of [{ alliance: FOREIGN }, { number: 1 }, { number: 3 }])
        expect(await decide(mandate(next, { ...terms, ...wrong }, by))).toMatch(/does not follow/)
      expect(await chain.sendAll([a, b], mandate(next, terms, by))).toEqual([
        ResultCode.voteCounted,
        1,
      ])
      await seat(bank, puppet)
      for (const former of [bank, next])
        expect(await decide(replace(former, puppet))).toMatch(NO_CONSENT)
      await seat(puppet, next)
      expect(await decide(replace(bank, next))).toBe(1)
      expect(await chain.send(next, takeTill(next))).toBe(1)
      const rest = `${file.address}:${trustee.address}`
      expect(chain.read(a, [MEMBERS, 'mandates()'])).toBe(
        `mandate:${ALLIANCE}:${bank.address}:1:${rest}:>${next.address},mandate:${ALLIANCE}:${next.address}:2:${rest}:${bank.address}`,
      )
    },
  )

  it('gains nothing by replacing the trustee first', async () => {
    const { decide } = await open()
    await decide(setMember(puppet, 'observer'))
    expect(await decide(replace(trustee, puppet))).toBe(1)
    expect(await decide(mandate(next, { number: 2, former: bank.address }, puppet))).toMatch(
      NO_CONSENT,
    )
  })

  it('replaces a member without a mandate, unless one vote admits members', async () => {
    const results = []
    for (const init of [
      {},
      { approvals: 1 },
      { approvals: 1, extensions: ['ownership' as const] },
    ]) {
      const { decide, seat } = await open(init, false)
      await seat(bank, puppet)
      results.push(await decide(replace(bank, puppet)))
    }
    expect(results).toEqual([1, expect.stringMatching(NO_CONSENT), 1])
  })

  it('releases an account whose owner asks for that', async () => {
    const { chain } = await open()
    expect(await chain.sendAll([bank, a], release)).toEqual([ResultCode.voteCounted, 1])
  })

  it('gives no node to a new root key that has not listed its own yet', async () => {
    const { chain, decide, seat } = await open({ hasDocuments: true })
    await decide(mandate(next, { number: 2, former: bank.address }, file))
    await seat(bank, { ...next, nodeId: puppet.nodeId })
    expect(await chain.send({ ...puppet, keys: puppet.nodeKeys }, RECEIPT)).toMatch(
      /has not listed/,
    )
  })

  it('gives no receipt for a member through a node of its own', async () => {
    const { chain, decide } = await open({ hasDocuments: true })
    const text = `nodes:${ALLIANCE}:${bank.address}:1:${bank.nodeId}`
    const list = (by: Party) =>
      chain.send(by, [MEMBERS, 'setNodes(string,bytes)', text, sign(text, by)])
    expect([await list(a), await list(bank)]).toEqual([expect.stringMatching(/No member/), 1])
    await decide(setMember({ ...bank, nodeId: puppet.nodeId }, 'observer'))
    expect(await chain.send({ ...puppet, keys: puppet.nodeKeys }, RECEIPT)).toMatch(
      /has not listed this node/,
    )
  })

  describe('with a text that a member has signed earlier,', () => {
    const EARLIER_RULES = { extensions: ['ownership', 'consent'] } as const
    const present = mandate(bank, { number: 2 })
    const earlier = {
      older: mandate(bank, { trustee: a.address }),
      withdrawn: mandate(bank, { number: 3, trustee: a.address }),
      foreign: mandate(bank, { alliance: FOREIGN, number: 2, trustee: a.address }),
    }
    const kinds = ['older', 'withdrawn', 'foreign'] as const

    it.each(kinds)(
      'gives no former trustee its office by being faster than the member: %s',
      async (kind) => {
        const { chain, decide } = await open({}, false)
        expect(await chain.send(a, earlier[kind])).toBe(ResultCode.voteCounted)
        expect(await chain.send(bank, present)).toBe(1)
        expect(await chain.send(b, earlier[kind])).toMatch(NO_CONSENT)
        expect(await decide(mandate(puppet, { number: 3, former: bank.address }, a))).toMatch(
          NO_CONSENT,
        )
        expect(chain.read(a, [MEMBERS, 'mandates()'])).toBe(present[2])
      },
    )

    it.each(kinds)('keeps its results in a group without own_mandates: %s', async (kind) => {
      const { chain, decide, seat } = await open(EARLIER_RULES, false)
      expect(await chain.send(a, earlier[kind])).toBe(1)
      expect(await chain.send(bank, present)).toMatch(NO_CONSENT)
      const { alliance, number } = decodeMandate(String(earlier[kind][2]))!
      const terms = { alliance, number: number + 1, trustee: a.address, former: bank.address }
      await decide(mandate(puppet, terms, a))
      await seat(bank, puppet)
      await decide(replace(bank, puppet))
      expect(await chain.send(puppet, takeTill(puppet))).toBe(1)
    })

    it('completes no vote that a sealer has replaced with one for a later mandate', async () => {
      const { chain } = await open({}, false)
      await chain.send(b, earlier.older)
      await chain.send(b, present)
      expect(await chain.send(a, earlier.older)).toBe(ResultCode.voteCounted)
      expect(await chain.send(a, present)).toBe(1)
    })

    it('copies the texts of a silent member, also where decisions need all sealers', async () => {
      const { decide } = await open({ approvals: 'all' }, false)
      expect([await decide(present), await decide(nodes(bank, 1, bank))]).toEqual([1, 1])
    })

    it('does not become the trustee with a mandate of the trustee from another alliance', async () => {
      const { decide } = await open()
      const abroad = { alliance: FOREIGN, trustee: a.address }
      expect(await decide(mandate(trustee, abroad))).toBe(1)
      const office = { ...abroad, number: 2, former: trustee.address }
      expect(await decide(mandate(puppet, office, a))).toBe(1)
      const terms = { number: 2, former: bank.address }
      expect(await decide(mandate(next, terms, puppet))).toMatch(/replaced in another alliance/)
      expect(await decide(mandate(next, terms, file))).toBe(1)
    })

    it('leaves the office of the trustee to a key that has replaced it in this alliance', async () => {
      const { decide } = await open()
      await decide(mandate(trustee, { trustee: undefined }))
      await decide(
        mandate(puppet, { number: 2, trustee: undefined, former: trustee.address }, file),
      )
      expect(await decide(mandate(next, { number: 2, former: bank.address }, puppet))).toBe(1)
    })

    it('does not keep the nodes of a member out with a list of another alliance', async () => {
      const { chain, decide } = await open({}, false)
      const [foreign, own] = [nodes(bank, 9, puppet, FOREIGN), nodes(bank, 1, bank)]
      expect(await chain.sendAll([a, b], foreign)).toEqual([ResultCode.voteCounted, 1])
      expect([await chain.send(bank, present), await chain.send(bank, own)]).toEqual([1, 1])
      expect(await decide(foreign)).toMatch(/for another alliance/)
      expect(chain.read(a, [MEMBERS, 'nodeLists()'])).toBe(own[2])
    })
  })
})
