// @module-tag system
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'

const PROGRAM = `
import { createNodeSuites, createSignatureBatches, nodeSm2, osakaCurves } from '@bcos-ts/crypto/node'
import { isPkcs11Uri } from '@bcos-ts/crypto/internal/pkcs11'

createNodeSuites().then(async ({ standard, guomi }) => {
  const [digest, answers] = [Buffer.alloc(32, 7), []]
  for (const suite of [standard, guomi]) {
    const signature = suite.sign(digest, suite.keyPair(digest))
    const batches = createSignatureBatches(suite, { threads: 1, cores: 4 })
    const { valid } = await batches.recover({ count: 2, digests: [...digest, ...digest], signatures: [...signature, ...signature] })
    answers.push(...valid)
    await batches.close()
  }
  const sm2 = nodeSm2()
  answers.push(...sm2.decrypt(sm2.encrypt([42], sm2.publicKey(digest)), digest))
  const { blsAddG1, verifyP256 } = osakaCurves()
  console.log([...answers, blsAddG1(Buffer.alloc(256)).length, verifyP256(Buffer.alloc(160)), isPkcs11Uri('')].join(' '))
})`

it.each(['cjs', 'esm'] as const)(
  'crypto/node works in a bundle in %s, without any file beside it',
  async (format) => {
    const cwd = mkdtempSync(join(tmpdir(), 'crypto-bundle-'))
    onTestFinished(() => rmSync(cwd, { recursive: true }))
    const outfile = join(cwd, format === 'cjs' ? 'main.cjs' : 'main.mjs')
    const stdin = { contents: PROGRAM, resolveDir: import.meta.dirname }
    await build({ stdin, bundle: true, platform: 'node', format, outfile, logLevel: 'silent' })
    const env = { ...process.env, NODE_PATH: '' }
    expect(execFileSync(process.execPath, [outfile], { cwd, env, encoding: 'utf8' })).toBe(
      '1 1 1 1 42 128 false false\n',
    )
  },
)
