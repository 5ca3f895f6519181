/** Runs in Node.js and in a browser: see `browser.ts`. */
import { loadWasmPointSums } from '@bcos-ts/crypto/internal/wasm'
import { SignatureGroup } from '../src/group/signature-group.ts'
import { createViewingKey, linkablePublicKey, signLinkable, TransferProofs } from '../src/index.ts'
import { found, groups, unusualSignatures } from '../test/vectors.ts'
import { settlementRuns } from './settlement-runs.ts'
import { transferOrder } from './transfer-order.ts'

/** Milliseconds for each of `count` runs, by operation. Throws for a wrong result. */
export async function timeAll(
  count: number,
  now = (): number => performance.now(),
): Promise<Readonly<Record<string, readonly number[]>>> {
  for (const { name, claim, isValid } of unusualSignatures) {
    if (new SignatureGroup(claim).verify(claim.signature, claim.message) !== isValid)
      throw new Error(`wrong result: ${name}`)
  }
  const proofs = new TransferProofs(
    'document' in globalThis ? await loadWasmPointSums() : undefined,
  )
  const order = transferOrder()
  const { gpk, param, members } = found(groups[0])
  const group = new SignatureGroup({ groupKey: gpk, parameters: param })
  const sign = () => group.sign('yes', found(members[0]).gsk)
  const signature = sign()
  const claim = proofs.prove(order)
  if (!proofs.verify(claim) || !group.verify(signature, 'yes'))
    throw new Error('a proof is invalid')
  const keys = Array.from({ length: 16 }, () => createViewingKey())
  const vote = {
    scope: Uint8Array.of(1),
    message: Uint8Array.of(2),
    ring: keys.map(linkablePublicKey),
  }
  const time = (run: () => unknown): readonly number[] =>
    Array.from({ length: count }, () => {
      const start = now()
      run()
      return now() - start
    })
  return {
    'prove a hidden transfer': time(() => proofs.prove(order)),
    'verify a hidden transfer': time(() => proofs.verify(claim)),
    ...Object.fromEntries(settlementRuns(order).map(([name, run]) => [name, time(run)])),
    'sign in a linkable ring of 16': time(() => signLinkable(vote, found(keys[0]))),
    'sign for a group': time(sign),
    'verify a group signature': time(() => group.verify(signature, 'yes')),
  }
}
