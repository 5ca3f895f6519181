/**
 * One chain of four processes for all test files of a worker. Each user gets its own group, and can stop and kill nodes.
 * Tests that change the settings of nodes start their own chain. The nodes stop when no test uses them.
 * @module
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { allConnected, type NodeProcess, until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import type { Client } from '@bcos-ts/sdk'
import { allowManagement, startTestChain, type TestChain } from './chain-kit.ts'

/** A node process whose client and height are those of one group. */
export type GroupNode = Pick<
  NodeProcess,
  | 'name'
  | 'folder'
  | 'client'
  | 'isRunning'
  | 'start'
  | 'stop'
  | 'kill'
  | 'height'
  | 'peerCount'
  | 'assertRunning'
>

export interface TestGroup {
  readonly id: number
  readonly nodes: readonly GroupNode[]
  /** Stops the group and removes its files. */
  dispose(): Promise<void>
}

/** Idle nodes take a tenth of a core. After this time they have cost as much as a new start. */
const IDLE_MS = 40_000

let shared: Promise<TestChain> | undefined
let lastId = 1
let groupCount = 0
let idleTimer: NodeJS.Timeout | undefined
let stopping: Promise<unknown> | undefined

/** A new group of all four nodes. Its files are those of group 1, after this change of the genesis. */
export async function startGroup(
  alterGenesis: (text: string) => string = (text) => text,
): Promise<TestGroup> {
  groupCount += 1
  clearTimeout(idleTimer)
  await stopping
  const { nodes } = await (shared ??= startTestChain({
    prepare: (chain) => chain.nodes.forEach(({ folder }) => allowManagement(folder)),
  }))
  const id = ++lastId
  for (const node of nodes) if (!node.isRunning) node.start()
  await allConnected(nodes)
  for (const { folder } of nodes) {
    const conf = (name: string): string => join(folder, 'conf', name)
    const genesis = readFileSync(conf('group.1.genesis'), 'utf8').replace(/\bid=1$/m, `id=${id}`)
    writeFileSync(conf(`group.${id}.genesis`), alterGenesis(genesis))
    writeFileSync(conf(`group.${id}.ini`), readFileSync(conf('group.1.ini')))
    writeFileSync(join(folder, 'config.ini.append_group'), '')
  }
  const members = nodes.map((node) => inGroup(node, node.client.group(id)))
  await until(`group ${id} runs on all nodes`, HANG_MS, async () => {
    return !(await Promise.all(members.map((one) => one.height()))).includes(undefined)
  })
  return {
    id,
    nodes: members,
    dispose: async () => {
      await Promise.all(nodes.map((node) => removeGroup(node, id)))
      if (--groupCount > 0) return
      idleTimer = setTimeout(() => {
        stopping = Promise.all(nodes.map((node) => node.stop()))
      }, IDLE_MS).unref()
    },
  }
}

function inGroup(node: NodeProcess, client: Client): GroupNode {
  return {
    name: node.name,
    folder: node.folder,
    client,
    get isRunning() {
      return node.isRunning
    },
    start: () => node.start(),
    stop: () => node.stop(),
    kill: () => node.kill(),
    height: () => client.getBlockNumber().catch(() => undefined),
    peerCount: () => node.peerCount(),
    assertRunning: () => node.assertRunning(),
  }
}

async function removeGroup(node: NodeProcess, id: number): Promise<void> {
  const group = node.client.group(id)
  // A node that does not answer, because its test has failed, must not keep the group either.
  if (node.isRunning) await group.request('stopGroup').catch(() => node.kill())
  const conf = join(node.folder, 'conf')
  for (const name of readdirSync(conf)) {
    if (name.startsWith(`group.${id}.`)) rmSync(join(conf, name))
  }
  rmSync(join(node.folder, 'data', `group${id}`), { recursive: true, force: true })
}
