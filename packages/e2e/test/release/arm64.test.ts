// @module-tag system
/** The native and WebAssembly parts in a real Node.js for Linux arm64, under qemu-user. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fromHex, toHex } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { runProgram } from '@bcos-ts/fixtures/cli/run'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { expect, it, onTestFinished } from 'vitest'

const NODE = process.env['BCOS_TS_ARM64_NODE'] ?? ''
/** Where libstdc++6-arm64-cross of Debian installs the libraries. */
const LIBRARIES = '/usr/aarch64-linux-gnu'

const isThere =
  existsSync(NODE) && existsSync(LIBRARIES) && spawnSync('qemu-aarch64', ['-version']).status === 0
const note = isThere
  ? ''
  : ' (skipped: needs qemu-user, libstdc++6-arm64-cross, libatomic1-arm64-cross and BCOS_TS_ARM64_NODE; .ci/run provides them)'

const urlOf = (name: string, path: string): string => JSON.stringify(fileOf(name, path).href)

const SECRET_KEY = new Uint8Array(32).fill(9)
const MESSAGE_BYTES = [0, 1, 100, 200, 1000, 5000]

const PROGRAM = `
  import { createRequire } from 'node:module'
  import { createNodeSuites, enginesInUse, nodeSm4Gcm } from ${urlOf('crypto', 'dist/node/index.js')}
  const hex = (bytes) => Buffer.from(bytes).toString('hex')
  const suites = await createNodeSuites()
  const signed = (suite) => {
    const keys = suite.keyPair(Uint8Array.of(${SECRET_KEY.join()}))
    return [${MESSAGE_BYTES.join()}].map((length) => {
      const digest = suite.hash(new Uint8Array(length))
      const signature = suite.sign(digest, keys)
      const { publicKeys } = suite.recoverMany({ count: 1, digests: digest, signatures: signature })
      return { digest: hex(digest), signature: hex(signature), signer: hex(publicKeys) }
    })
  }
  const { ClassicLevel } = createRequire(${urlOf('storage-crud', 'package.json')})('classic-level')
  const database = new ClassicLevel(process.argv[1])
  await database.put('key', 'value')
  console.log(JSON.stringify({
    architecture: process.arch,
    engines: { ...enginesInUse(suites), sm4Gcm: nodeSm4Gcm().engine },
    standard: signed(suites.standard),
    guomi: signed(suites.guomi),
    stored: await database.get('key'),
  }))
  await database.close()`

it.skipIf(!isThere)(
  `Linux arm64 signs with libsecp256k1 and OpenSSL, and stores in LevelDB${note}`,
  { tags: 'platform', timeout: 180_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-arm64-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const args = ['-L', LIBRARIES, NODE, '--input-type=module', '--eval', PROGRAM, folder]
    const { exitCode, out, err } = await runProgram('qemu-aarch64', args)
    expect([exitCode, err]).toEqual([0, ''])

    const keys = standardSuite.keyPair(SECRET_KEY)
    const { publicKey } = guomiSuite.keyPair(SECRET_KEY)
    const messages = MESSAGE_BYTES.map((length) => new Uint8Array(length))
    expect(JSON.parse(out)).toEqual({
      architecture: 'arm64',
      engines: {
        keccak256: 'wasm',
        secp256k1: 'wasm',
        secp256k1KnownSigners: 'wasm',
        secp256k1Batches: 'wasm',
        secp256k1Signing: 'libsecp256k1 (wasm)',
        sm3: 'wasm, node:crypto from 2048 bytes',
        sm2: 'wasm',
        sm2Signing: 'node:crypto',
        sm4Gcm: 'wasm',
      },
      standard: messages.map(standardSuite.hash).map((digest) => ({
        digest: toHex(digest),
        signature: toHex(standardSuite.sign(digest, keys)),
        signer: toHex(keys.publicKey),
      })),
      guomi: messages.map(guomiSuite.hash).map((digest) => ({
        digest: toHex(digest),
        signature: expect.toSatisfy((text: string) =>
          guomiSuite.verify(fromHex(text), digest, publicKey),
        ),
        signer: toHex(publicKey),
      })),
      stored: 'value',
    })
  },
)
