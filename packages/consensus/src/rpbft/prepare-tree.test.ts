import type { NodeId } from '@bcos-ts/protocol'
import { expect, it } from 'vitest'
import { committeeOf } from '../committee.ts'
import { encodePrepare } from '../pbft/codec.ts'
import { PacketId, PbftPacketType } from '../pbft/messages.ts'
import { RPBFT_DEFAULTS } from './host.ts'
import { PrepareTree } from './prepare-tree.ts'

/** An object with only the members that the tree uses here. */
const stub = <T>(members: object): T =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a missing member fails the test
  members as T

const sealers = Array.from({ length: 7 }, (_, index) => `0${index}`.repeat(64))
const self = sealers[0]!
const committee = committeeOf({ sealers, workingSealers: sealers }, self)
const signature = new Uint8Array(65)
const bodyOf = (height: number, index: number) => ({
  height,
  view: 0,
  index,
  hash: 'ab'.repeat(32),
  timestamp: 0n,
  signature,
  signature2: signature,
})

it.each([
  ['all have voted', [1, 2, 3, 4, 5, 6], [1, 2, 3]],
  ['no vote is known', [], [1, 2, 3]],
  ['a leaf has not voted', [1, 2, 4, 5, 6], [1, 2, 3]],
  ['a relay has not voted', [2, 3, 4, 5, 6], [1, 2, 3, 4, 5, 6]],
])(
  'a leader sends its proposal to the right sealers when %s on the last block',
  (_, voters, expected) => {
    const receivers: NodeId[] = []
    const network = {
      isConnected: () => true,
      multicast: (to: readonly NodeId[]) => void receivers.push(...to),
    }
    const tree = new PrepareTree(
      stub({ self, network }),
      RPBFT_DEFAULTS,
      stub({ passOn: () => {} }),
    )
    for (const index of voters) {
      const passage = {
        envelope: { packetId: PacketId.sign },
        body: bodyOf(4, index),
        owner: sealers[index],
      }
      tree.passOn(stub(passage), committee, 3)
    }
    const data = encodePrepare({ ...bodyOf(5, 0), block: new Uint8Array(1) })
    const packet = { packetId: PacketId.prepare, data, isEmptyBlock: false }
    tree.broadcast(committee, PbftPacketType.prepareWithHashes, packet)
    expect(receivers.map((id) => sealers.indexOf(id))).toEqual(expected)
  },
)
