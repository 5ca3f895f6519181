/** `backup` and `restore` after a lost disk, with a copy of `conf` that is older than the key of documents. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { nodeSm4Gcm } from '@bcos-ts/crypto/node'
import { DocumentFiles, openDocumentKey, writeDocumentKey } from '@bcos-ts/documents'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { startNode } from '@bcos-ts/node'
import { encodeManifest } from '@bcos-ts/protocol/internal/documents'
import { reservePorts } from '@bcos-ts/testing/servers'
import { expect, it, onTestFinished } from 'vitest'

it('restores documents with the node key alone, also after a backup with another key', async () => {
  const [parent, port] = [mkdtempSync(join(tmpdir(), 'bcos-ts-key-')), await reservePorts(3)]
  onTestFinished(() => rmSync(parent, { recursive: true }))
  const flags = `-l 127.0.0.1:1 --listen-ip 127.0.0.1 -p ${port},${port + 1},${port + 2}`
  await bcosTs(['build-chain', ...flags.split(' '), '-o', join(parent, 'nodes')])
  const [node, copy] = [join(parent, 'nodes/127.0.0.1/node0'), join(parent, 'copy')]
  const [backups, documents] = [join(parent, 'backups'), join(node, 'data/group1/documents')]
  const place = { keyFile: join(node, 'conf/documents.1.key') }
  cpSync(node, copy, { recursive: true })
  const loseDisk = (): void => {
    rmSync(node, { recursive: true })
    cpSync(copy, node, { recursive: true })
  }
  const runWithNewKey = async (): Promise<Uint8Array> => {
    await (await startNode(join(node, 'config.ini'), { cores: 1 })).stop()
    mkdirSync(documents, { recursive: true })
    return writeDocumentKey(place)
  }
  const backUp = async () =>
    expect(await bcosTs(['backup', node, '--to', backups])).toMatchObject({ exitCode: 0 })
  const restore = async () => (await bcosTs(['restore', node, '--from', backups])).out

  const [key, id] = [await runWithNewKey(), 'ab'.repeat(32)]
  const files = new DocumentFiles(key, { suite, sm4Gcm: nodeSm4Gcm })
  const manifest = { salt: new Uint8Array(32), size: 0, hashes: new Uint8Array(), name: 'invoice' }
  await files.create(join(documents, id), id, encodeManifest(manifest))
  await backUp()
  const saved = join(backups, 'group1-documents')
  for (const name of readdirSync(saved))
    expect(readFileSync(join(saved, name), 'latin1')).not.toContain(toHex(key))

  loseDisk()
  expect(await restore()).toMatch(/documents in .*: 1,/)

  loseDisk()
  await runWithNewKey()
  await backUp()
  expect(await restore()).toMatch(/documents in .*: 1,/)
  expect(await openDocumentKey(place)).toEqual(Uint8Array.from(key))
})
