/**
 * Organisations with real nodes in one process, and the part of their agents that keeps the roles. The log is in memory, and
 * the agents have a clock that the test moves.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { listsOf } from '@bcos-ts/alliance/internal'
import { type NetworkPlan, NodeReconciler } from '@bcos-ts/alliance/internal/agent'
import { extensionsSection } from '@bcos-ts/chain-builder/internal'
import { silentLogger } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import type { TestLog, TestOrganisation } from '@bcos-ts/fixtures/alliance/organisations'
import { plainHttp } from '@bcos-ts/fixtures/sdk/plain-http'
import { type BcosNode, memoryNodes } from '@bcos-ts/node/internal'
import { HttpServer } from '@bcos-ts/rpc/http'
import { accountOf, Client, type Transport } from '@bcos-ts/sdk'
import { expect } from 'vitest'
import { FileNodeHost } from '../src/alliance/agent/file-node-host.ts'

const suites = await createNodeSuites()
export const suite: CryptoSuite = suites.standard

/** Keeps the plan for the network instead of writing files, because these nodes have a network in memory. */
class MemoryHost extends FileNodeHost {
  plan: NetworkPlan | undefined

  override applyNetwork(plan: NetworkPlan): Promise<void> {
    this.plan = plan
    return Promise.resolve()
  }
}

export interface Member {
  readonly client: Client
  readonly host: MemoryHost
  readonly reconciler: NodeReconciler
  start(): Promise<void>
  stop(): Promise<void>
}

export class Members {
  readonly #log: TestLog
  readonly #folder = mkdtempSync(join(tmpdir(), 'bcos-ts-members-'))
  readonly #members = new Map<TestOrganisation, Member>()
  readonly #running = new Map<TestOrganisation, BcosNode>()
  #nowMs = 0

  /** The first organisation seals block 0 of group 1. */
  constructor(log: TestLog, all: readonly TestOrganisation[]) {
    this.#log = log
    const keys = all.map(({ nodeKeys }) => nodeKeys)
    const servers: HttpServer[] = []
    const isClosed = log.state.protection === 'closed'
    const section = extensionsSection(new Set(), {
      closed: isClosed ? { approvals: 'majority', members: [all[0]!.id] } : undefined,
      ethereum: undefined,
    })
    const nodes = memoryNodes({
      folder: this.#folder,
      size: all.length,
      suites,
      suite: { ...suite, keyPair: (secret) => keys.shift() ?? suite.keyPair(secret) },
      groups: { 1: all.map((_, position) => position) },
      alterGenesis: (text) => text.replaceAll(/^ +node\.[1-9].*\n/gm, '') + section,
      alterSettings: (text) => text.replace(/(min_block_generation_time)=\d*/, '$1=0'),
      servers: (services, position) => [
        (servers[position] = new HttpServer({ host: '127.0.0.1', port: 0 }, services)),
      ],
      onFailure: (error) => expect.fail(error.message),
    })
    for (const [position, one] of all.entries()) {
      let http: Transport
      const transport: Transport = {
        request: (...call) => http.request(...call),
        close: () => http.close(),
      }
      const client = new Client({ transport, suite, pollMs: 20 })
      const { id: self, organisation, nodeKeys } = one
      const account = accountOf(one.keys.secretKey, suite)
      const place = { folder: this.#folder, nodeId: organisation.place.nodeId, isGuomi: false }
      const host = new MemoryHost({ ...place, nodeKeys, client, account })
      const clock = { nowMs: () => this.#nowMs }
      this.#members.set(one, {
        client,
        host,
        reconciler: new NodeReconciler({ self, organisation, host, clock, logger: silentLogger }),
        start: async () => {
          const node = nodes[position]!.create()
          await node.start()
          http = plainHttp(`http://127.0.0.1:${servers[position]!.port}`)
          this.#running.set(one, node)
        },
        stop: async () => {
          const node = this.#running.get(one)
          this.#running.delete(one)
          await node?.stop()
        },
      })
    }
  }

  of(organisation: TestOrganisation): Member {
    return this.#members.get(organisation)!
  }

  /** The lists that an organisation sees. */
  listsAt(organisation: TestOrganisation): ReturnType<typeof listsOf> {
    return listsOf(this.#log.state, organisation.id, 0, this.of(organisation).reconciler.statuses)
  }

  /** Lets this time pass for the agents, and each of them act once. */
  async pass(ms: number): Promise<void> {
    this.#nowMs += ms
    await Promise.all(
      [...this.#running.keys()].map((one) => this.of(one).reconciler.reconcile(this.#log.state)),
    )
  }

  /** Lets the agents work until the value matches. */
  async until(value: () => unknown, expected: object): Promise<void> {
    const next = async (): Promise<unknown> => {
      await this.pass(3000)
      return value()
    }
    // oxlint-disable-next-line vitest/no-standalone-expect -- tests call this method
    await expect.poll(next, { interval: 150 }).toMatchObject(expected)
  }

  async start(): Promise<void> {
    await Promise.all(Array.from(this.#members.values(), (one) => one.start()))
  }

  async dispose(): Promise<void> {
    await Promise.all(Array.from(this.#members.values(), (one) => one.stop()))
    rmSync(this.#folder, { recursive: true })
  }
}
