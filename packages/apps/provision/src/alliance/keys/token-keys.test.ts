// @module-tag system
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeChain } from '@bcos-ts/chain-builder/internal'
import { systemClock, toHex } from '@bcos-ts/common'
import { generateNodeKey } from '@bcos-ts/crypto/key-file'
import { createSoftToken, HAS_OPENSC, SOFTHSM } from '@bcos-ts/fixtures/crypto/soft-token'
import { expect, it, onTestFinished } from 'vitest'
import { USUAL_PORTS as ports } from '../create/choose-ports.ts'
import { planOrganisation } from '../create/plan-organisation.ts'
import { decryptNodeKey, encryptNodeKey } from './key-copy.ts'
import { nameNextKey, prepareNodeKeys, usePreparedKeys } from './next-node.ts'
import { openTokenKeys } from './token-keys.ts'

const isMissing = SOFTHSM === undefined || !HAS_OPENSC
const hint = isMissing ? ' (skipped: install the Debian packages softhsm2 and opensc)' : ''

it.skipIf(isMissing)(`a founder keeps its keys in a token, also the next one${hint}`, async () => {
  const token = createSoftToken()
  const folder = join(mkdtempSync(join(tmpdir(), 'bcos-ts-')), 'alliance')
  onTestFinished(() => {
    token.dispose()
    rmSync(join(folder, '..'), { recursive: true })
  })
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8').trim()
  const [organisationKey = '', nodeKey = '', next = ''] = ['root', 'node', 'next'].map((label) =>
    token.generateKey(label),
  )
  const origin = { kind: 'founder', title: 'alliance', approvals: 'majority' } as const
  const settings = {
    name: 'bank',
    host: '127.0.0.1',
    isLocalHost: true,
    isGuomi: false,
    ports,
    origin,
  }

  expect(() => openTokenKeys({ nodeKey: 'node.key' }, settings)).toThrow('needs an address')
  expect(() => openTokenKeys({ nodeKey }, { isGuomi: true })).toThrow('on SM2')
  expect(() => openTokenKeys({ nodeKey }, { ...settings, protection: 'committee' })).toThrow('C++')
  expect(() => openTokenKeys({ organisationKey: nodeKey, nodeKey }, settings)).toThrow('its own')

  const keys = openTokenKeys({ organisationKey, nodeKey }, settings)
  const files = await planOrganisation({
    settings,
    command: ['bcos-ts'],
    nowMs: systemClock.nowMs(),
    ...keys,
  })
  await writeChain({ files }, folder)
  expect([read('cert/ca.key'), read('node0/conf/node.key')]).toEqual([organisationKey, nodeKey])
  expect(read('node0/conf/group.1.genesis')).toContain(toHex(keys.nodeKey!.publicKey))

  expect(() => prepareNodeKeys(folder, settings)).toThrow('alliance next-key')
  expect(() => nameNextKey(folder, organisationKey)).toThrow('name a new one')
  const nodeId = nameNextKey(folder, next)
  expect(() => nameNextKey(folder, 'file')).toThrow('another key is prepared')
  expect(prepareNodeKeys(folder, settings)).toBe(nodeId)
  usePreparedKeys(folder, settings)
  expect([read('node0/conf/node.key'), read('node0/conf/node.nodeid')]).toEqual([next, nodeId])
})

it.skipIf(isMissing)(
  `a token that reveals no derived secret opens the copy of a node key${hint}`,
  () => {
    const token = createSoftToken()
    onTestFinished(() => token.dispose())
    const organisationKey = token.generateKey('root').replace(token.module, token.faultyModule())
    token.setFault('strict', true)
    const root = openTokenKeys({ organisationKey }, { isGuomi: false }).organisationKey!
    const node = generateNodeKey('secp256k1')
    expect(decryptNodeKey(encryptNodeKey(node, root.publicKey), root)?.secretKey).toEqual(
      node.secretKey,
    )
  },
)
