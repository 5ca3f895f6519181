// The module that `bcos-ts start --parts` loads. Every thread of the node imports it.
import { defineParts } from '@bcos-ts/node/parts'
import { byteStorageEngine } from '@bcos-ts/storage-crud/bytes'
import { counter } from './counter.ts'
import { LogStore } from './log-store.ts'
import { NotaryEngine } from './notary-engine.ts'
import { secondsMachine } from './seconds-machine.ts'

export default defineParts({
  storage: byteStorageEngine({
    name: 'log',
    open: (path) => new LogStore(path),
    openReader: (path) => new LogStore(path, { isReader: true }),
  }),
  engine: { name: 'notary', signsBlocks: true, create: (host) => new NotaryEngine(host) },
  virtualMachine: secondsMachine,
  contracts: [counter],
  rpcMethods: {
    getLeader: {
      isOfGroup: true,
      params: [],
      run: ({ group }) => group.consensus.status().leader,
    },
  },
})
