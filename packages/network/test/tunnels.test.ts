// @module-tag system
import { setImmediate as nextTurn } from 'node:timers/promises'
import {
  bytesToText,
  noMetrics,
  silentLogger,
  systemClock,
  systemRandom,
  utf8,
} from '@bcos-ts/common'
import { certificatesToPem, issueChainCa, issueLeaf } from '@bcos-ts/crypto/certificate'
import {
  type Curve,
  type EcKeyPair,
  generateNodeKey,
  privateKeyToPem,
} from '@bcos-ts/crypto/key-file'
import { type Connection, protocolIdOf } from '@bcos-ts/protocol/ports'
import { World } from '@bcos-ts/testing/simulator'
import { describe, expect, it, onTestFinished } from 'vitest'
import { FrameDecoder } from '../src/frame.ts'
import { P2pHost, type P2pInit } from '../src/host.ts'
import { createMemoryHub, memoryTransport } from '../src/memory/index.ts'
import { tlsTransport } from '../src/tls/index.ts'
import {
  decodeSegment,
  encodeNeighbours,
  encodeSegment,
  Kind,
  PacketType,
  PIECE_BYTES,
  TUNNEL_PROTOCOL,
} from '../src/tunnel/messages.ts'

const PBFT = protocolIdOf(1, 8)
const STEP_MS = 200
const MIB = 1_048_576

/** Four nodes, by ascending id. */
function transportsOn(curve: Curve) {
  const options = { fromMs: systemClock.nowMs() - 60_000 }
  const authority = issueChainCa('chain', generateNodeKey(curve), options)
  const certify = (role: 'node' | 'ennode', keys: EcKeyPair) =>
    certificatesToPem(issueLeaf({ name: 'node', role }, keys, authority, options))
  return Array.from({ length: 4 }, () => {
    const [keys, second] = [generateNodeKey(curve), generateNodeKey(curve)]
    return tlsTransport({
      listen: '127.0.0.1:0',
      ca: certificatesToPem(authority.certificate),
      certificate: certify('node', keys),
      key: privateKeyToPem(keys),
      ...(curve === 'sm2' && {
        encryptionCertificate: certify('ennode', second),
        encryptionKey: privateKeyToPem(second),
      }),
    })
  }).toSorted((a, b) => (a.self.nodeId < b.self.nodeId ? -1 : 1))
}

const TRANSPORTS = { secp256k1: transportsOn('secp256k1'), sm2: transportsOn('sm2') }

/** Direct links are in memory and time is virtual. The TLS inside the tunnels is real. */
function networkOn(curve: Curve) {
  const time = new World({ startMs: 1_000_000 })
  const hub = createMemoryHub({ latencyMs: 1, timers: time })
  const tlsOf = (number: number) => TRANSPORTS[curve][number]!
  const plain = (number: number) =>
    memoryTransport({ hub, endpoint: `n${number}:1`, self: tlsOf(number).self })
  const pass = async (ms: number, isDone = () => false) => {
    for (let left = ms; left > 0 && !isDone(); left -= STEP_MS) {
      await time.pass(STEP_MS)
      for (let turn = 0; turn < 4; turn++) await nextTurn()
    }
  }
  return {
    pass,
    plain,
    idOf: (number: number) => tlsOf(number).self.nodeId,
    until: async (holds: () => boolean) => {
      await pass(15_000, holds)
      expect(holds()).toBe(true)
    },
    node: async (number: number, peers: readonly number[], init: Partial<P2pInit> = {}) => {
      const tls = tlsOf(number)
      const transport = Object.assign(plain(number), { secure: tls.secure!.bind(tls) })
      const parts = {
        clock: time,
        timers: time,
        random: systemRandom,
        logger: silentLogger,
        metrics: noMetrics,
      }
      const host = new P2pHost(
        {
          transport,
          peers: peers.map((one) => `n${one}:1`),
          hasTunnels: true,
          isCompressing: false,
          ...init,
        },
        parts,
      )
      const received: Uint8Array[] = []
      host.register(PBFT, ({ payload }) => received.push(payload))
      await host.start()
      onTestFinished(() => host.stop())
      return Object.assign(host, { received })
    },
  }
}

/** Node 2 as a relay whose behaviour the test decides. It joins its two peers, whatever it has promised them. */
async function scriptedRelay(network: ReturnType<typeof networkOn>, promised: readonly number[]) {
  const ids = promised.map(network.idOf)
  const relay = { seen: '', change: (data: Uint8Array): Uint8Array | undefined => data }
  const ends: Connection[] = []
  await network.plain(2).listen((end) => {
    ends.push(end)
    const decoder = new FrameDecoder()
    const peer = ids[end.peer.nodeId === ids[0] ? 0 : 1]!
    const onData = (piece: Uint8Array): void => {
      decoder.push(piece)
      end.write(encodeNeighbours(ids))
      for (let frame = decoder.next(); frame !== undefined; frame = decoder.next()) {
        if (frame.protocolId !== TUNNEL_PROTOCOL || frame.packetType !== PacketType.toRelay)
          continue
        const segment = decodeSegment(frame)
        relay.seen += bytesToText(segment.data)
        const data = relay.change(segment.data)
        if (data)
          ends
            .find((one) => one !== end)
            ?.write(encodeSegment(PacketType.fromRelay, { ...segment, peer, data }))
      }
    }
    end.open({ onData, onClose: () => {} })
  })
  return relay
}

const wayOf = (from: P2pHost, to: P2pHost) =>
  from.peers().find(({ nodeId }) => nodeId === to.self)?.endpoint
const areJoined = (a: P2pHost, b: P2pHost, way: string) => () =>
  wayOf(a, b) === way && wayOf(b, a) === way
const message = (payload: Uint8Array) => ({ protocolId: PBFT, packetType: 0, payload })

describe.each(['secp256k1', 'sm2'] as const)('a tunnel with keys on %s', (curve) => {
  it('carries messages in order, outlives a relay, and yields to a direct link', async () => {
    const { node, until, pass } = networkOn(curve)
    const [first, a, b] = [await node(2, []), await node(0, [2, 3]), await node(1, [2, 3])]
    await until(areJoined(a, b, 'n2:1'))
    const sent = [new Uint8Array(3 * MIB).fill(7), utf8('after')]
    for (const payload of sent) a.send(b.self, message(payload))
    await until(() => b.received.length === 2)
    expect(b.received).toEqual(sent)
    const changes: boolean[] = []
    a.onConnection(({ nodeId, isConnected }) => nodeId === b.self && changes.push(isConnected))
    await node(3, [])
    await pass(40_000)
    expect(changes).toEqual([])
    await first.stop()
    await until(areJoined(a, b, 'n3:1'))
    a.configurePeers(['n1:1'])
    await pass(15_000)
    expect(wayOf(a, b)).toBe('n1:1')
    expect(changes).toEqual([false, true, false, true])
  })

  it.each([
    // Without receipts, the sender stops after one window.
    ['swallows', MIB, () => undefined],
    [
      'alters',
      3 * MIB,
      (data: Uint8Array) => data.map((byte, i) => (i === data.length - 1 ? ~byte : byte)),
    ],
  ])('hides its data, and leaves a relay that %s them', async (_, seenMax, change) => {
    const network = networkOn(curve)
    const { node, until } = network
    const relay = await scriptedRelay(network, [0, 1])
    const [a, b] = [await node(0, [2]), await node(1, [2])]
    await until(areJoined(a, b, 'n2:1'))
    b.send(a.self, message(utf8('a secret price')))
    await until(() => a.received.length === 1)
    expect(relay.seen).not.toContain('a secret price')
    await node(3, [])
    for (const one of [a, b]) one.configurePeers(['n2:1', 'n3:1'])
    relay.change = change
    b.send(a.self, message(new Uint8Array(2 * MIB)))
    await until(areJoined(a, b, 'n3:1'))
    expect(a.received).toHaveLength(1)
    expect(relay.seen.length).toBeLessThan(seenMax)
  })
})

describe('tunnels', () => {
  it.each([0, 1])('obey the deny list of node %i, also a new one', async (number) => {
    const { node, until, pass } = networkOn('secp256k1')
    await node(2, [])
    const ends = [await node(0, [2]), await node(1, [2])] as const
    await until(areJoined(...ends, 'n2:1'))
    const changes: boolean[] = []
    for (const end of ends) end.onConnection(({ isConnected }) => changes.push(isConnected))
    ends[number]!.setLists({ denied: [ends[1 - number]!.self] })
    await pass(20_000)
    expect(changes).toEqual([false, false])
  })

  it('do not lead to another node than the relay has promised', async () => {
    const network = networkOn('secp256k1')
    const relay = await scriptedRelay(network, [0, 1])
    const [a] = [await network.node(0, [2]), await network.node(3, [2])]
    const met: string[] = []
    a.onConnection(({ nodeId }) => met.push(nodeId))
    await network.pass(6000)
    expect(relay.seen).toContain('fisco-bcos')
    expect(met).toEqual([network.idOf(2)])
  })

  it('send one message to a node without them', async () => {
    const { node, pass } = networkOn('secp256k1')
    const [, a, old] = [
      await node(2, []),
      await node(0, [2]),
      await node(1, [2], { hasTunnels: false }),
    ]
    let count = 0
    old.register(TUNNEL_PROTOCOL, () => count++)
    await pass(10_000)
    expect([count, a.isConnected(old.self)]).toEqual([1, false])
  })

  it('let no sender fill the queue of the relay, or harm it with nonsense', async () => {
    const { node, pass, plain, idOf } = networkOn('secp256k1')
    const neverRead: Connection[] = []
    for (const number of [0, 1]) await plain(number).listen((end) => neverRead.push(end))
    const relay = await node(2, [0, 1], { sendQueueBytesMax: 3 * MIB })
    await pass(STEP_MS)
    const segment = { peer: idOf(1), number: 1, kind: Kind.data, data: new Uint8Array(PIECE_BYTES) }
    for (const end of neverRead) end.write(encodeNeighbours([]))
    await pass(STEP_MS)
    for (let i = 0; i < 100; i++) neverRead[0]!.write(encodeSegment(PacketType.toRelay, segment))
    for (const type of Object.values(PacketType))
      neverRead[0]!.write(encodeSegment(type, { ...segment, peer: '', data: utf8('?') }))
    await pass(1000)
    expect(relay.peers()).toHaveLength(2)
  })
})
