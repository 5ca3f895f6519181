// The state of the application: one contract, and the signed calls that change it.
import { type KeyPair, standardSuite as suite } from '@bcos-ts/crypto'
import { createEvm, type EvmArtifact } from '@bcos-ts/evm-adapter'

/** All members get the same. `name` keeps a call for one ledger from counting in another. */
export interface Genesis {
  readonly name: string
  readonly artifact: EvmArtifact
  readonly owner: string
}

const SIGNATURE_BYTES = 65
const NONCE_BYTES = 8

export const addressOf = (publicKey: Uint8Array): string =>
  Buffer.from(suite.address(publicKey)).toString('hex')

export function openLedger({ name, artifact, owner }: Genesis) {
  const evm = createEvm({ gas: 1_000_000 })
  const points = evm.deploy(artifact, [owner])
  const digestOf = (body: Uint8Array) =>
    suite.hash(Buffer.concat([suite.hash(Buffer.from(name)), body]))
  return {
    points,
    snapshots: { save: () => evm.save(), load: (bytes: Uint8Array) => evm.load(bytes) },
    /** A call is a signature, a nonce and call data. The nonce is the number of the signer's earlier calls. */
    sign(keys: KeyPair, nonce: number, data: Uint8Array): Uint8Array {
      const body = Buffer.concat([Buffer.alloc(NONCE_BYTES), data])
      body.writeBigUInt64BE(BigInt(nonce))
      return Buffer.concat([suite.sign(digestOf(body), keys), body])
    },
    /** Any member can order any bytes, so a forged or repeated call must change nothing. */
    deliver: (call: Uint8Array): void => {
      const body = Buffer.from(call.subarray(SIGNATURE_BYTES))
      const signer = suite.recover(call.subarray(0, SIGNATURE_BYTES), digestOf(body))
      if (signer === undefined || body.length < NONCE_BYTES) return
      const from = addressOf(signer)
      if (body.readBigUInt64BE() !== evm.getNonce(from)) return
      evm.send({ from, to: points.address, data: body.subarray(NONCE_BYTES) })
    },
  }
}
