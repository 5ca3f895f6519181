import { fromHex, utf8ToText } from '@bcos-ts/common'
import { compare } from '@bcos-ts/fixtures/common/compare'
import {
  createBn254Contracts,
  createPrivacyVerifier,
  TransferProofs,
  verifyLinkable,
} from '../src/index.ts'
import { found, groups, linkableCases, paillier, ring } from '../test/vectors.ts'
import plonk from '../vectors/plonk.json' with { type: 'json' }
import transfers from '../vectors/transfers.json' with { type: 'json' }

const verifier = createPrivacyVerifier()

compare('calls of the contracts for privacy', (bench) => {
  const { cipher1, cipher2 } = found(paillier.add[0])
  bench('sum, 2048 bits', () => void verifier.addPaillier(cipher1, cipher2))

  const one = found(ring.verify.find(({ name }) => name === 'valid, 1024-bit parameters'))
  const claim = { ...one, message: utf8ToText(one.message), parameters: one.paramInfo }
  bench('ring signature, 1024 bits, 3 members', () => void verifier.verifyRingSignature(claim))

  for (const { name, gpk: groupKey, param: parameters, cases } of groups) {
    const { signature, message } = found(cases[0])
    const signed = { signature, message: utf8ToText(message), groupKey, parameters }
    bench(`group signature, ${name}`, () => void verifier.verifyGroupSignature(signed))
  }

  const proofs = new TransferProofs()
  const { context, statement, proof } = found(transfers.transfers[0])
  const transfer = {
    context: fromHex(context),
    statement: fromHex(statement),
    proof: fromHex(proof),
  }
  bench('hidden transfer', () => void proofs.verify(transfer))

  const members = found(linkableCases.find((vector) => vector.ring.length === 16))
  const vote = {
    scope: fromHex(members.scope),
    message: fromHex(members.message),
    ring: members.ring.map((key) => fromHex(key)),
  }
  const signed = { tag: fromHex(members.tag), signature: fromHex(members.signature) }
  bench('linkable ring signature, 16 members', () => void verifyLinkable(vote, signed))

  const { add, multiply, pairing } = createBn254Contracts()
  const calls = found(plonk.proofs[0]).calls.map(([address, input]) => ({
    contract: found([add, multiply, pairing][Number(address) - 6]),
    input: fromHex(String(input)),
  }))
  bench('all calls of a PLONK verifier', () => {
    for (const { contract, input } of calls) contract(input)
  })
})
