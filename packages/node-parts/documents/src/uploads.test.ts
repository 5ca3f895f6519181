import { standardSuite as suite } from '@bcos-ts/crypto'
import { encodeManifest } from '@bcos-ts/protocol/internal/documents'
import { expect, it } from 'vitest'
import type { ChainView } from './chain-view.ts'
import type { DocumentsInit } from './init.ts'
import { Uploads } from './uploads.ts'

it('leaves a client some uploads when another has opened all', async () => {
  const member = '1'.repeat(40)
  const store = { uploads: new Map(), draft: () => Promise.resolve({}) }
  const view = { memberOf: () => member, record: () => undefined, value: () => '' }
  const init = { suite, store, clock: { nowMs: () => 0 } }
  const uploads = new Uploads(init as unknown as DocumentsInit, view as unknown as ChainView)
  const salt = new Uint8Array(32)
  const open = async (client: string) => {
    for (let count = 0; ; count++) {
      const manifest = encodeManifest({ salt, size: 1, hashes: salt, name: `${client} ${count}` })
      const refusal = await uploads.begin(member, manifest, client).then(() => '', String)
      if (refusal !== '') return [count, refusal]
    }
  }
  expect(await open('token:greedy')).toEqual([64, expect.stringContaining('uploads are open')])
  expect(await open('token:modest')).toEqual([4, expect.stringContaining('uploads are open')])
})
