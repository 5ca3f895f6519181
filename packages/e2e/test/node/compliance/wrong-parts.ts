/**
 * Built-in parts with one deliberate mistake each, under their compliance suites. `wrong-parts.test.ts` runs this file.
 * @module
 */
import { createPbftEngine, createRaftEngine } from '@bcos-ts/consensus'
import { keccak256, standardSuite } from '@bcos-ts/crypto'
import { createInterpreter } from '@bcos-ts/evm-adapter'
import { createMemoryHub, memoryTransport } from '@bcos-ts/network/memory'
import type { EngineHost } from '@bcos-ts/node'
import type { ConsensusEngine, VmHost } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import {
  describeConsensusEngine,
  describeCryptoSuite,
  describeTableStorage,
  describeTransport,
  describeVirtualMachine,
} from '@bcos-ts/testing/compliance'

/** The same object with some members replaced. */
function changed<T extends object>(part: T, change: Partial<T>): T {
  return new Proxy(part, {
    get: (_, key) => {
      const value: unknown = Reflect.get(key in change ? change : part, key)
      return typeof value === 'function' ? value.bind(part) : value
    },
  })
}

describeTableStorage('forgets its rows', {
  create: async () => changed(createMemoryStorage(), { select: () => [] }),
})

describeCryptoSuite('verifies everything', () => ({ ...standardSuite, verify: () => true }))

const hub = createMemoryHub()
let transports = 0
describeTransport('misnames itself', {
  create: async ({ connectionsMax }) => {
    const self = { nodeId: String(++transports).padStart(128, '0'), agency: 'a', nodeName: 'n' }
    const transport = memoryTransport({
      hub,
      endpoint: `n${transports}:1`,
      self,
      limits: { connectionsMax },
    })
    return changed(transport, { self: { ...self, agency: 'b' } })
  },
})

function describeWithHost(name: string, change: Partial<VmHost>): void {
  describeVirtualMachine(name, (init) => {
    const machine = createInterpreter(init)
    return {
      name,
      start: (code, message, host) => machine.start(code, message, { ...host, ...change }),
    }
  })
}

describeVirtualMachine('always hashes with keccak256', (init) =>
  createInterpreter({ ...init, hash: keccak256 }),
)
describeWithHost('ignores permissions', { mayWriteStorage: () => true })
describeWithHost('ignores the deadline', { deadline: undefined })

function describePbft(name: string, change: (engine: ConsensusEngine) => Partial<ConsensusEngine>) {
  const create = (host: EngineHost): ConsensusEngine => {
    const engine = createPbftEngine(host)
    return changed(engine, change(engine))
  }
  describeConsensusEngine(name, create, { signsBlocks: true })
}

describePbft('only counts signatures', () => ({
  checkSyncedBlock: ({ signatures }) =>
    signatures.length < 3 ? { refusal: 'too few' } : { signatures, isDecided: true },
}))
describePbft('refuses all blocks', () => ({ checkSyncedBlock: () => ({ refusal: 'no' }) }))
describePbft('never stops', () => ({ stop: () => {} }))
describePbft('reports a wrong height', (engine) => ({
  status: () => ({ ...engine.status(), consensusNumber: 1 }),
}))
describeConsensusEngine('claims signatures that it lacks', createRaftEngine, {
  signsBlocks: true,
})

// Each sealer believes that it is the only sealer.
describeConsensusEngine('decides alone', (host) => {
  const members = host.chain.membership()
  if (!members.sealers.includes(host.self)) return createPbftEngine(host)
  const membership = () => ({ ...members, workingSealers: [host.self] })
  return createPbftEngine({ ...host, chain: { ...host.chain, membership } })
})
