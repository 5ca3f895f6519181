import { concatBytes, equalBytes } from '@bcos-ts/common'
import { type WithBytes, withBytes } from '../bytes.ts'
import { createGuomiSuite, type GuomiEngines, portableSm3 } from '../guomi.ts'
import type { HashEngine } from '../hash.ts'
import {
  type EcdsaBatchVerifier,
  type EcdsaEngine,
  type EcdsaVerifier,
  portableEcdsa,
} from '../secp256k1.ts'
import { portableSm2, type Sm2Engine, type Sm2Verifier } from '../sm2.ts'
import { createStandardSuite, portableKeccak256 } from '../standard.ts'
import type { BatchSuite, SuiteName } from '../suite.ts'
import { type WasmEcdsa, wasmEcdsa } from '../wasm/ecdsa.ts'
import { wasmKeccak256, wasmSm3 } from '../wasm/hashes.ts'
import { wasmSm2 } from '../wasm/sm2.ts'
import { KNOWN } from './known-answers.ts'
import { nativeEcdsa } from './native-ecdsa.ts'
import { opensslSm2 } from './openssl-sm2.ts'
import { opensslSm3 } from './openssl-sm3.ts'
import { attempt, tested } from './self-test.ts'
import { sm3BySize } from './sm3-by-size.ts'
import { wasmSigningEcdsa } from './wasm-signing.ts'
import { areLanesRight } from './wide-self-test.ts'
import { loadAddon, wideX64Ecdsa, x64Ecdsa } from './x64-ecdsa.ts'
import { withNativeHash } from './x64-hashes.ts'
import { x64Sm2 } from './x64-sm2.ts'

function testedHash(fast: HashEngine | undefined, portable: HashEngine): HashEngine | undefined {
  const expected = portable.hash(KNOWN.digest)
  return tested(fast, ({ hash }) => equalBytes(hash(KNOWN.digest), expected))
}

function testedEcdsa(fast: EcdsaEngine | undefined): EcdsaEngine | undefined {
  return tested(fast, (engine) =>
    equalBytes(engine.sign(KNOWN.digest, KNOWN.secretKey), KNOWN.ecdsa.signature),
  )
}

function recoversWell(engine: EcdsaVerifier): boolean {
  const signer = engine.recover(KNOWN.ecdsa.signature, KNOWN.digest)
  return signer !== undefined && equalBytes(signer, KNOWN.ecdsa.publicKey)
}

/** Checks a valid batch, and the same batch with one changed digest. */
function judgesBatchesWell(engine: EcdsaBatchVerifier): boolean {
  const { signature, publicKey } = KNOWN.ecdsa
  const batch = {
    count: 2,
    digests: concatBytes(KNOWN.digest, KNOWN.digest),
    signatures: concatBytes(signature, signature),
    publicKeys: concatBytes(publicKey, publicKey),
  }
  const valid = new Uint8Array(2)
  const isGood = engine.verifyTogether(batch, valid) && valid.every((answer) => answer === 1)
  batch.digests.fill(0, 0, 1)
  return isGood && !engine.verifyTogether(batch, valid)
}

function testedSm2(fast: Sm2Engine | undefined): Sm2Engine | undefined {
  return tested(fast, (engine) => {
    const { secretKey, digest } = KNOWN
    const publicKey = engine.publicKey(secretKey)
    const isOwnGood = engine.verify(
      engine.sign(digest, { secretKey, publicKey }),
      digest,
      publicKey,
    )
    return equalBytes(publicKey, KNOWN.sm2.publicKey) && isOwnGood && verifiesWell(engine)
  })
}

function verifiesWell(engine: Sm2Verifier): boolean {
  return engine.verify(KNOWN.sm2.signature, KNOWN.digest, KNOWN.sm2.publicKey)
}

/** Tests the key tables of an SM2 engine: repeats a signature until its key has a table, and then changes the digest. */
function usesTablesWell(engine: Sm2Verifier): boolean {
  const item = concatBytes(KNOWN.sm2.signature, KNOWN.sm2.publicKey)
  const valid = new Uint8Array(5)
  const signatures = concatBytes(...Array.from(valid, () => item))
  const digests = concatBytes(...Array.from(valid, () => KNOWN.digest)).fill(0, -1)
  engine.verifyMany?.({ count: valid.length, digests, signatures }, valid)
  return equalBytes(valid, Uint8Array.of(1, 1, 1, 1, 0))
}

function keccak256Engine(): HashEngine {
  const short = testedHash(attempt(wasmKeccak256), portableKeccak256) ?? portableKeccak256
  const addon = loadAddon()
  return (
    withNativeHash(short, addon?.hashWide, 'x64 with AVX-512 (native)') ??
    withNativeHash(short, addon?.keccak256) ??
    short
  )
}

/** SM3 with the fastest engine that works here. Keep the result, because each call tests the engines. */
export function nodeSm3(): WithBytes<HashEngine> {
  const wasm = testedHash(attempt(wasmSm3), portableSm3)
  const native = wasm && withNativeHash(wasm, loadAddon()?.sm3)
  return withBytes(
    native ?? sm3BySize(wasm, testedHash(attempt(opensslSm3), portableSm3)) ?? portableSm3,
  )
}

function standardSuite(): BatchSuite {
  const native = testedEcdsa(attempt(nativeEcdsa))
  const wasm: WasmEcdsa | undefined = tested(attempt(wasmEcdsa), recoversWell)
  const x64 = tested(attempt(x64Ecdsa), recoversWell)
  const wide = x64 && tested(attempt(wideX64Ecdsa), areLanesRight)
  const batches = wide ?? tested(x64, judgesBatchesWell) ?? tested(wasm, judgesBatchesWell)
  return createStandardSuite({
    keccak256: keccak256Engine(),
    ecdsa: native ?? testedEcdsa(attempt(wasmSigningEcdsa)) ?? portableEcdsa,
    verifier: wide ?? x64 ?? native ?? wasm ?? portableEcdsa,
    ...(wasm && { knownSigners: wasm }),
    ...(batches && { batches }),
  })
}

export function guomiEngines(): Required<GuomiEngines> {
  const openssl = testedSm2(attempt(opensslSm2))
  const sm3 = nodeSm3()
  const x64 = attempt(() => x64Sm2(sm3))
  const fast = tested(x64, usesTablesWell) ?? tested(attempt(wasmSm2), verifiesWell)
  const sm2 = openssl ?? portableSm2
  return { sm3, sm2, verifier: fast ?? sm2 }
}

/** One suite of {@link createNodeSuites}, without the time and memory of the other. */
export function createNodeSuite(name: SuiteName): BatchSuite {
  return name === 'standard' ? standardSuite() : createGuomiSuite(guomiEngines())
}

/** Both suites, so that one process can run chains of either kind. */
export interface NodeSuites {
  readonly standard: BatchSuite
  readonly guomi: BatchSuite
}

/**
 * The suites with the fastest available engines: libsecp256k1 and OpenSSL for secret keys, and for hashes and
 * verification this package's native code on Linux x64 and its WebAssembly. An engine that is missing or fails its
 * self-test is replaced by the next one. `suite.engines` lists the engines in use.
 */
export async function createNodeSuites(): Promise<NodeSuites> {
  return { standard: standardSuite(), guomi: createGuomiSuite(guomiEngines()) }
}

/** The engine for every primitive of both suites: `{ keccak256: 'wasm', sm2Signing: 'node:crypto', … }`. */
export function enginesInUse({ standard, guomi }: NodeSuites): Readonly<Record<string, string>> {
  return { ...standard.engines, ...guomi.engines }
}
