/** A chain with national cryptography: an authority, an agency, and members with two certificates each. */
import {
  type Authority,
  certificatesToPem,
  issueAgency,
  issueChainCa,
  issueLeaf,
} from '@bcos-ts/crypto/certificate'
import { generateNodeKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import type { NationalCredentials } from '../src/national/credentials.ts'

export const NOW_MS = 1_800_000_000_000
const options = { fromMs: NOW_MS - 1000 }

export interface NationalChain {
  readonly ca: Authority
  readonly agency: Authority
}

export function nationalChain(name = 'chain'): NationalChain {
  const ca = issueChainCa(name, generateNodeKey('sm2'), options)
  return { ca, agency: issueAgency('agency', generateNodeKey('sm2'), ca, options) }
}

export function memberOf({ ca, agency }: NationalChain, name: string): NationalCredentials {
  const [signing, encryption] = [generateNodeKey('sm2'), generateNodeKey('sm2')]
  const certificate = issueLeaf({ name, role: 'node' }, signing, agency, options)
  const second = issueLeaf({ name, role: 'ennode' }, encryption, agency, options)
  return {
    ca: certificatesToPem(ca.certificate),
    certificate: certificatesToPem(certificate, agency.certificate, ca.certificate),
    key: privateKeyToPem(signing),
    encryptionCertificate: certificatesToPem(second),
    encryptionKey: privateKeyToPem(encryption),
  }
}
