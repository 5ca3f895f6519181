import { describeConsensusEngine } from '@bcos-ts/testing/compliance'
import { createPbftEngine, createRaftEngine, createRpbftEngine } from '../src/index.ts'

/** All four sealers work, so no rotation needs a proof. */
const lottery = { publicKey: '00'.repeat(32), prove: (input: string) => input }

describeConsensusEngine('PBFT', createPbftEngine, { signsBlocks: true })
describeConsensusEngine('rPBFT', (host) => createRpbftEngine({ ...host, lottery }), {
  signsBlocks: true,
})
describeConsensusEngine('Raft', createRaftEngine)
