import { createOrderer } from '@bcos-ts/consensus/orderer'
import {
  createAuthority,
  type Identity,
  issueIdentity,
  publicKeyOf,
  startPeer,
} from '@bcos-ts/network/peer'
import { expect, it, onTestFinished } from 'vitest'

const PATIENT = { timeoutMs: Infinity }

it.each(['standard', 'guomi'] as const)(
  'four peers of the suite %s order values, and a fifth that they do not list joins',
  async (suite) => {
    const authority = createAuthority({ suite })
    const identities = [0, 1, 2, 3].map(() => issueIdentity(authority))
    const members = identities.map(publicKeyOf)
    const addresses: string[] = []
    const start = async (identity: Identity) => {
      const peer = await startPeer({ identity, peers: addresses })
      addresses.push(peer.address)
      const lengths: number[] = []
      const orderer = createOrderer({
        members,
        self: peer.publicKey,
        send: peer.send,
        store: 'memory',
        ...peer.signer,
        deliver: (value) => void lengths.push(value.length),
      })
      peer.onMessage((bytes, from) => orderer.receive(bytes, from))
      onTestFinished(() => orderer.stop().then(peer.stop))
      await orderer.start()
      return { peer, orderer, lengths }
    }
    const group = []
    for (const identity of identities) group.push(await start(identity))
    await group[0]!.orderer.order(new Uint8Array(1 << 20), PATIENT)

    const fifth = await start(issueIdentity(authority))
    await Promise.all(group.map(({ orderer }) => orderer.addMember(fifth.peer.publicKey, PATIENT)))
    await expect.poll(() => fifth.orderer.status().isMember).toBe(true)
    await fifth.orderer.order(new Uint8Array(5), PATIENT)
    for (const { lengths } of [...group, fifth]) {
      await expect.poll(() => lengths.length).toBe(2)
      expect(lengths).toEqual([1 << 20, 5])
    }
  },
)
