/**
 * Leaders that follow the protocol, and cheat with the transactions or the time of their blocks.
 * @module
 */
import { utf8 } from '@bcos-ts/common'
import type { PbftHost, Proposal } from '@bcos-ts/consensus'
import type { Transaction, TransactionFields } from '@bcos-ts/protocol'
import { SEALED_BYTES_MAX } from '@bcos-ts/protocol/internal'
import type { KeyPair } from '@bcos-ts/protocol/ports'
import {
  DIFFERING_GAS,
  ENDLESS_GAS,
  modelTransaction,
  PREMATURE_GAS,
} from '../model/transaction.ts'
import type { AdversaryKind } from './adversary.ts'
import type { Toolbox } from './toolbox.ts'

/** Above the nonces of clients. */
const NONCES = { first: 2 ** 31, count: 2 ** 30 }
/** From just above the limit to ten years. */
const LEADS_MS = [25_000, 3_600_000, 315_360_000_000]

/** A host whose pool adds to the blocks and the hand-overs of this sealer, and never objects. */
function smuggling(
  host: PbftHost,
  extra: (honest: readonly Transaction[], isHandOver: boolean) => Transaction | undefined,
): PbftHost {
  const { pool, executor } = host
  return {
    ...host,
    // With a limit of work, the adversary would refuse its own block instead of proposing it.
    executor: {
      execute: (block, options) => executor.execute(block, { ...options, isWorkLimited: false }),
    },
    pool: {
      get: (hash) => pool.get(hash),
      import: (transaction, from) => pool.import(transaction, from),
      size: () => pool.size(),
      onAdded: (listener) => pool.onAdded(listener),
      checkProposal: () => undefined,
      dropForWork: () => {},
      hasCppMembers: () => false,
      disputedHazards: () => [],
      fetch: (limit, except, bytesMax) => {
        const honest = pool.fetch(limit, except, bytesMax)
        const smuggled =
          honest.length === 0 ? undefined : extra(honest, bytesMax !== SEALED_BYTES_MAX)
        return smuggled === undefined ? honest : [...honest, smuggled]
      },
    },
  }
}

function forged(tools: Toolbox, change: Partial<TransactionFields>, keys?: KeyPair): Transaction {
  const nonce = NONCES.first + tools.prng.below(NONCES.count)
  const height = tools.node?.chain.height() ?? 0
  return modelTransaction(nonce, tools.suite, {
    height,
    groupId: tools.init.groupId,
    change,
    ...(keys && { keys }),
  })
}

export const replayingLeader: AdversaryKind = {
  name: 'replaying-leader',
  idea: 'makes a client pay twice',
  does: 'As leader it adds a transaction of an earlier block or of the same block, or another one with the nonce of such a transaction.',
  companion: 'shipping',
  behave: (tools) => ({
    alterHost: (host) =>
      smuggling(host, ([first], isHandOver) => {
        const { prng } = tools
        const earlier = host.chain.block(prng.below(host.chain.head().number + 1))
        // Outside of a block that has both, a second transaction with a waiting nonce is valid.
        const victim = prng.chance(0.5) && !isHandOver ? first : earlier?.transactions.at(-1)
        if (victim === undefined || prng.chance(0.5)) return victim
        // A defective transaction is dropped, so its nonce stays free.
        return victim.gas === DIFFERING_GAS ? victim : forged(tools, { nonce: victim.nonce })
      }),
  }),
}

export const smugglingLeader: AdversaryKind = {
  name: 'smuggling-leader',
  idea: 'proposes transactions that no pool would accept',
  does: 'As leader it adds a transaction of another group or chain, one that has just expired, or one whose block limit is too far ahead.',
  companion: 'shipping',
  behave: (tools) => ({
    alterHost: (host) =>
      smuggling(host, () => {
        const height = BigInt(host.chain.head().number)
        const changes = [
          { groupId: 99n },
          { chainId: 9n },
          { blockLimit: height },
          { blockLimit: height + 1001n, gas: PREMATURE_GAS },
        ] as const
        return forged(tools, tools.prng.pick<Partial<TransactionFields>>(changes))
      }),
  }),
}

export const futureLeader: AdversaryKind = {
  name: 'future-leader',
  idea: 'moves the time of the chain ahead',
  does: 'As leader it stamps its block between 25 seconds and ten years ahead, and its status messages report the same time.',
  companion: 'shipping',
  behave: (tools) => {
    const leadMs = LEADS_MS[tools.prng.below(LEADS_MS.length)] ?? 0
    return {
      alterHost: (host) => ({ ...host, blockClock: { nowMs: () => host.clock.nowMs() + leadMs } }),
      send: (_, message) => {
        const packet = tools.syncPacketOf(message)
        if (packet?.type !== 'status') return undefined
        const status = { ...packet.status, timeMs: packet.status.timeMs + leadMs }
        return [tools.sync({ type: 'status', status })]
      },
    }
  },
}

export const endlessWork: AdversaryKind = {
  name: 'endless-work',
  idea: 'wants the group to execute transactions that never end',
  does: 'It passes such transactions to honest pools, adds them to its own blocks, repeats the refused proposals of honest leaders as if it were locked on them, and reports ordinary transactions as too much work.',
  companion: 'shipping',
  behave: (tools) => {
    const { prng, suite } = tools
    // Nodes pause the sender of too much work, so the adversary must not share the account of the clients.
    const keys = suite.keyPair(suite.hash(utf8(`account of adversary ${tools.self}`)))
    const endless = (): Transaction => forged(tools, { gas: ENDLESS_GAS }, keys)
    let heard: Proposal | undefined
    return {
      alterHost: (host) => smuggling(host, endless),
      act: () => {
        if (prng.chance(0.05)) tools.node?.submit(endless())
        const [victim] = tools.node?.companion.pool.fetch(1, new Set()) ?? []
        if (victim === undefined) return
        tools.send(tools.sync({ type: 'tooMuchWork', hash: victim.hashText }), tools.others())
      },
      hear: (message) => {
        heard = tools.proposalOf(message)?.proposal ?? heard
        return true
      },
      send: (to, message) => {
        const { body } = tools.proposalOf(message) ?? {}
        if (body?.index !== tools.self || heard?.header.number !== body.height) return undefined
        tools.voteFor(heard, body.view, [to])
        return [tools.prepare(body, heard)]
      },
    }
  },
}
