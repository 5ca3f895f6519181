/** Programs in the style of earlier releases. The type check is part of each test. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  createMetrics,
  silentLogger,
  systemClock,
  systemRandom,
  systemTimers,
  toHex,
} from '@bcos-ts/common'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import { createMemoryHub, memoryTransport } from '@bcos-ts/network/memory'
import {
  chainContracts,
  createNode,
  groupRegistryOf,
  parseNodeConfig,
  type ServerServices,
} from '@bcos-ts/node'
import { versionRules } from '@bcos-ts/protocol'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { completeConfig } from '../src/config/complete-config.ts'
import { suites } from './cluster.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'older-programs-'))
  cpSync(join(import.meta.dirname, '..', 'vectors', 'data-format-1'), folder, { recursive: true })
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const read = (name: string): string => readFileSync(join(folder, name), 'utf8')

it('runs a node with rules that only name a version', async () => {
  const parsed = parseNodeConfig(read('config.ini'), 'config.ini')
  const config = { ...parsed, rules: { supported: '2.9.1' } }
  const unused = { key: '', certificate: '', ca: '' }
  const registry = groupRegistryOf({ folder, config, node: unused, channel: unused })
  expect(registry.read(1).genesis.rules).toEqual(versionRules('2.9.1'))

  const keys = privateKeyFromPem(read('conf/node.key'))
  const self = { nodeId: toHex(keys.publicKey), agency: 'agency', nodeName: 'node0' }
  const node = createNode({
    config,
    registry,
    suite: suites.standard,
    keys,
    contracts: chainContracts(suites),
    transport: memoryTransport({ hub: createMemoryHub(), endpoint: 'n0:1', self }),
    savePeers: async () => undefined,
    servers: ({ metrics }: ServerServices) => {
      metrics.count('servers_created')
      return []
    },
    clock: systemClock,
    timers: systemTimers,
    random: systemRandom,
    logger: silentLogger,
    metrics: createMetrics(),
    onFailure: (error) => {
      throw error
    },
  })
  await node.start()
  try {
    expect(node.service.version.supported).toBe('2.9.1')
    expect(node.groups.settingsOf(1)?.genesis.rules).toEqual(versionRules('2.9.1'))
  } finally {
    await node.stop()
  }
})

it('keeps complete rules as they are', () => {
  const rules = versionRules('2.4.0')
  const parsed = parseNodeConfig(read('config.ini'), 'config.ini')
  expect(completeConfig({ ...parsed, rules }).rules).toBe(rules)
})
