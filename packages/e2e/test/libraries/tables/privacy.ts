import { toHex } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import * as privacy from '@bcos-ts/privacy/internal'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { FIELDS, KEYS, SEVENS } from '../samples.ts'
import type { Row, Table } from '../table.ts'

const key: Row['bytes'] = (random) => [random(32)]
const MEMBER = privacy.linkablePublicKey(KEYS.secretKey)
const verifier = privacy.createHiddenTransferVerifier()
const bn254 = privacy.createBn254Contracts()
const CREDIT = verifier.publicCredit(5n)

/** Its `write` returns the encoded bytes that end the call. */
const contract: privacy.HiddenAssetContract<Uint8Array> = {
  account: { address: FIELDS.to },
  read: async () => [2n, 0n],
  write: async ({ values }) => encodeAbi(['bytes'], values.slice(-1)),
}

const rows: Row[] = [
  { name: 'publicViewingKey', bytes: key, call: privacy.publicViewingKey },
  { name: 'linkablePublicKey', bytes: key, call: privacy.linkablePublicKey },
  {
    name: 'signLinkable',
    bytes: (random) => [random(9), random(9), MEMBER, KEYS.secretKey],
    call: (message, scope, member, secretKey) =>
      privacy.signLinkable({ message, scope, ring: [member] }, secretKey, SEVENS),
  },
  {
    name: 'verifyLinkable',
    bytes: (random) => {
      const message = random(9)
      const { tag, signature } = privacy.signLinkable(
        { message, scope: message, ring: [MEMBER] },
        KEYS.secretKey,
        SEVENS,
      )
      return [message, MEMBER, tag, signature]
    },
    call: (message, member, tag, signature) =>
      privacy.verifyLinkable({ message, scope: message, ring: [member] }, { tag, signature }),
  },
  {
    name: 'readHiddenBalance',
    bytes: (random) => [CREDIT.slice(0, 66), random(32)],
    call: (balance, viewingKey) => privacy.readHiddenBalance(balance, viewingKey),
  },
  {
    name: 'readHiddenCredit',
    bytes: (random) => [CREDIT, random(32)],
    call: (credit, viewingKey) => privacy.readHiddenCredit(credit, viewingKey),
  },
  {
    name: 'auditedAmounts',
    bytes: key,
    call: (viewingKey) =>
      privacy.auditedAmounts([{ asset: 'gold', encryptedAmount: toHex(CREDIT) }], viewingKey),
  },
  {
    name: 'readHiddenPayment',
    bytes: key,
    call: (data) =>
      privacy.readHiddenPayment(data, { viewingKey: KEYS.secretKey, as: 'auditor', suite }),
  },
  {
    name: 'addEncrypted',
    bytes: () => [CREDIT, CREDIT],
    call: (a, b) => verifier.addEncrypted(a, b),
  },
  {
    name: 'verifyTransfer',
    bytes: (random) => [random(9), random(495), random(9)],
    call: (context, statement, proof) => verifier.verifyTransfer({ context, statement, proof }),
  },
  {
    name: 'createBn254Contracts',
    bytes: (random) => [encodeAbi(['uint', 'uint', 'bytes32'], [1, 2, random(32)])],
    call: bn254.multiply,
  },
  {
    name: 'createHiddenAsset',
    text: 'hex',
    optional: [0],
    bytes: () => [MEMBER],
    call: (auditor) => privacy.createHiddenAsset(contract, 'gold', auditor),
  },
  {
    name: 'HiddenWallet',
    bytes: key,
    call: (viewingKey) => {
      const wallet = new privacy.HiddenWallet({ contract, asset: 'gold', viewingKey })
      return () => wallet.open()
    },
  },
]

export const table: Table = {
  rows: rows.map((row) => Object.assign(row, { runs: 1 })),
  withoutRow: {
    'It needs a chain with hidden settlement, and begins with `copyOfArgument`.': [
      'createAuditorChange',
      'replaceHiddenAuditor',
      'allowHiddenAuditor',
      'requireHiddenAuditor',
      'discloseAuditedPayment',
      'earlierAuditorKeys',
    ],
  },
}
