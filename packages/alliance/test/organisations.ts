import { toHex } from '@bcos-ts/common'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import { certificatesToPem, issueChainCa, issueLeaf } from '@bcos-ts/crypto/certificate'
import { type EcKeyPair, generateNodeKey, privateKeyToPem } from '@bcos-ts/crypto/key-file'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { consentDigest } from '@bcos-ts/protocol/internal/groups'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import type { TrusteeChoice } from '../src/control/trustee-choice.ts'
import { applyEntry, type Outcome } from '../src/log/apply.ts'
import type {
  Asked,
  Content,
  Founded,
  Organisation,
  MemberStanding,
  SignedText,
} from '../src/log/content.ts'
import { type AllianceState, NO_ALLIANCE } from '../src/log/state.ts'
import { idOf, proofDigest, signStatement, statementId } from '../src/log/statement.ts'

const { standard } = await createNodeSuites()

export const HOUR_MS = 3_600_000

/** An organisation with its own keys. */
export class TestOrganisation {
  readonly name: string
  readonly keys: EcKeyPair
  readonly nodeKeys: EcKeyPair
  readonly id: string
  readonly suite: CryptoSuite
  readonly organisation: Organisation
  /** The address of the key in its recovery file. */
  recoveryKey: string | undefined
  /** What it has answered when it joined. */
  trustee: TrusteeChoice | undefined

  constructor(name: string, suite: CryptoSuite = standard) {
    const curve = suite.name === 'guomi' ? 'sm2' : 'secp256k1'
    this.name = name
    this.suite = suite
    this.keys = generateNodeKey(curve)
    this.nodeKeys = generateNodeKey(curve)
    this.id = idOf(this.keys.publicKey, suite)
    const { certificate } = issueChainCa(name, this.keys, { fromMs: 0 })
    this.organisation = {
      name,
      authority: toHex(certificate.der),
      place: {
        nodeId: toHex(this.nodeKeys.publicKey),
        host: '127.0.1.1',
        port: 30_300,
        reception: 30_400,
      },
    }
  }

  signText(text: string): SignedText {
    return { text, signature: toHex(this.suite.sign(consentDigest(text, this.suite), this.keys)) }
  }
}

/** The node of an organisation: what it proves its identity with. */
export function nodeOf({ name, keys, suite }: TestOrganisation) {
  const node = generateNodeKey('secp256k1')
  const authority = issueChainCa(name, keys, { fromMs: 0 })
  const leaf = issueLeaf({ name: 'node0', role: 'node' }, node, authority, { fromMs: 0 })
  const ca = certificatesToPem(authority.certificate)
  const credentials: Credentials = {
    ca,
    certificate: certificatesToPem(leaf) + ca,
    key: privateKeyToPem(node),
  }
  return { credentials, nodeId: toHex(node.publicKey), suite }
}

/** The log of an alliance, as its members write and apply it. */
export class TestLog {
  state: AllianceState = NO_ALLIANCE
  lastId = ''
  /** What candidates report. Earlier releases report nothing. */
  release: Pick<Asked, 'revision' | 'viewingKey' | 'mandate'> = {}
  nowMs = 1_800_000_000_000
  readonly entries: { readonly timeMs: number; readonly bytes: Uint8Array }[] = []

  /** Returns why the statement changed nothing. */
  post(by: TestOrganisation, content: Content, alliance = this.state.id): string | undefined {
    this.nowMs += 1
    const id = content.kind === 'found' ? '' : alliance
    return this.add(
      signStatement({ alliance: id, at: this.nowMs, content }, by.keys, by.suite),
      by.suite,
    ).refusal
  }

  add(bytes: Uint8Array, suite: CryptoSuite = standard): Outcome {
    const entry = { timeMs: this.nowMs, bytes }
    const outcome = applyEntry(this.state, entry, suite)
    this.entries.push(entry)
    this.state = outcome.state
    this.lastId = statementId(bytes, suite)
    return outcome
  }

  found(
    founder: TestOrganisation,
    approvals: AllianceState['approvals'] = 'majority',
    more: Partial<Pick<Founded, 'protection' | 'genesis'>> = {},
  ): void {
    const { organisation } = founder
    const [genesis, log] = ['ab'.repeat(32), 'cd'.repeat(20)]
    this.post(founder, {
      kind: 'found',
      title: 'trade',
      approvals,
      genesis,
      log,
      organisation,
      ...more,
    })
  }

  /** Invites and returns the key of the invitation. */
  invite(
    by: TestOrganisation,
    name: string,
    hours = 24,
    as: boolean | MemberStanding = false,
  ): KeyPair {
    const keys = generateNodeKey(by.suite.name === 'guomi' ? 'sm2' : 'secp256k1')
    const invitation = idOf(keys.publicKey, by.suite)
    const untilMs = this.nowMs + hours * HOUR_MS
    this.post(by, {
      kind: 'invite',
      invitation,
      name,
      untilMs,
      isObserver: as !== false,
      ...(typeof as === 'object' && as),
    })
    return keys
  }

  ask(by: TestOrganisation, keys: KeyPair, organisation = by.organisation): string | undefined {
    const { suite } = by
    const proof = toHex(suite.sign(proofDigest(this.state.id, by.id, suite), keys))
    const invitation = idOf(keys.publicKey, suite)
    return this.post(by, { kind: 'ask', invitation, proof, organisation, ...this.release })
  }

  /** Admits an organisation with the votes of all members. */
  admit(
    candidate: TestOrganisation,
    members: readonly TestOrganisation[],
    as: boolean | MemberStanding = false,
  ): void {
    this.ask(candidate, this.invite(members[0]!, candidate.name, 24, as))
    const request = this.lastId
    for (const member of members) this.post(member, { kind: 'vote', request, isFor: true })
  }
}
