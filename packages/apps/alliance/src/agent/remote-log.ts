import {
  fromHex,
  isBcosError,
  messageOf,
  recordOf,
  type Timers,
  toHex,
} from '@bcos-ts/common/internal'
import type { CryptoSuite, KeyPair } from '@bcos-ts/crypto'
import type { LinkTarget, SecureLink, SecureLinks } from '@bcos-ts/protocol/internal/ports'
import { type Credentials, secureLinks } from '@bcos-ts/secure-link/internal'
import { InvitationError, UnreachableError, UntrustedError } from '../errors.ts'
import { fingerprintOf } from '../invitation.ts'
import { Fields } from '../log/fields.ts'
import type { LogEntry } from '../log/statement.ts'
import { endpointOf } from '../names.ts'
import { ANSWER_BYTES_MAX, type BlockAnswer, greetingDigest, nodeIdOf } from './join-server.ts'
import { MessageLink } from './message-link.ts'
import type { StatementLog } from './ports.ts'

interface Waiting {
  readonly resolve: (value: unknown) => void
  readonly reject: (error: Error) => void
}

/** The address of the member that a {@link RemoteLog} connects to, and the credentials that it uses. */
export interface RemoteLogInit extends LinkTarget {
  readonly suite: CryptoSuite
  /**
   * The key pair that authenticates the caller: that of an invitation, a member's root key, or an additional node's
   * key.
   */
  readonly keys: KeyPair
  /** The expected fingerprint of the remote member's node. If omitted, any server is accepted. */
  readonly fingerprint?: string
  /** The TLS key and certificates of the caller's node. */
  readonly credentials: Credentials
  readonly timers: Timers
}

/**
 * Reads and writes the alliance log over the network, through another member's `JoinServer`. Connects on first use, and
 * reconnects after a failure.
 */
export class RemoteLog implements StatementLog {
  readonly #init: RemoteLogInit
  readonly #links: SecureLinks
  readonly #waiting: Waiting[] = []
  #connection: Promise<MessageLink> | undefined
  #genesis = ''

  constructor(init: RemoteLogInit) {
    this.#init = init
    const { credentials } = init
    // Skip the usual certificate check. `#open` compares the server's key with the expected fingerprint instead.
    this.#links = secureLinks({ credentials, trustsAnybody: true })
  }

  /** The text of group 1's genesis file, as the remote member sent it. */
  async genesis(): Promise<string> {
    await this.#connect()
    return this.#genesis
  }

  async read(from: number): Promise<readonly LogEntry[]> {
    const answer = await this.#ask({ kind: 'read', from })
    if (!Array.isArray(answer)) throw this.#unreachable('it sent no entries')
    return answer.map((pair: unknown) => this.#entryOf(pair))
  }

  async post(statement: Uint8Array): Promise<void> {
    await this.#ask({ kind: 'ask', statement: toHex(statement) })
  }

  /** Asks whether the remote member is connected to the caller's node. Only for a caller with a root key. */
  async isOwnNodeOnline(): Promise<boolean> {
    return (await this.#ask({ kind: 'isOnline' })) === true
  }

  /**
   * Asks for the hash of a block, for a caller with a root key. Resolves with `undefined` if the member declines
   * to answer.
   */
  async blockHash(group: number, number: number): Promise<BlockAnswer | undefined> {
    const answer = await this.#ask({ kind: 'blockHash', group, number })
    const { hash, height } = recordOf(answer)
    if (typeof hash !== 'string' || typeof height !== 'number') return undefined
    return /^\d{1,14}$/.test(String(height)) ? { hash: hash.replace(/^0x/, ''), height } : undefined
  }

  close(): void {
    this.#links.close()
    void this.#connection?.then(
      (link) => link.close(),
      () => {},
    )
  }

  #entryOf(pair: unknown): LogEntry {
    const [timeMs, digits]: readonly unknown[] = Array.isArray(pair) ? pair : []
    if (typeof timeMs !== 'number' || typeof digits !== 'string') {
      throw this.#unreachable('it sent an invalid entry')
    }
    return { timeMs, bytes: fromHex(digits) }
  }

  async #ask(question: unknown): Promise<unknown> {
    const link = await this.#connect()
    return this.#send(link, question)
  }

  #connect(): Promise<MessageLink> {
    this.#connection ??= this.#open().catch((error: unknown) => {
      this.#connection = undefined
      throw error
    })
    return this.#connection
  }

  async #open(): Promise<MessageLink> {
    const { host, port, fingerprint, suite } = this.#init
    const link = await this.#links.dial({ host, port }).catch((error: unknown) => {
      throw this.#unreachable(reasonOf(error), error)
    })
    const member = nodeIdOf(link.certificates)
    if (fingerprint !== undefined && fingerprintOf(member) !== fingerprint) {
      link.abort()
      throw new UntrustedError(
        `the server at ${endpointOf({ host, port })} is not the member that sent the invitation`,
      )
    }
    const messages = this.#read(link)
    const digest = greetingDigest(nodeIdOf([this.#links.own]), member, suite)
    const proof = toHex(suite.sign(digest, this.#init.keys))
    try {
      const answer = new Fields(await this.#send(messages, { kind: 'greet', proof }))
      this.#genesis = answer.text('genesis', /\[group\]/)
      return messages
    } catch (error) {
      // Close the link, or it would keep the process of a rejected candidate alive.
      messages.close()
      throw error
    }
  }

  #read(link: SecureLink): MessageLink {
    return new MessageLink(link, {
      timers: this.#init.timers,
      bytesMax: 2 * ANSWER_BYTES_MAX,
      onMessage: (message) => this.#answer(message),
      onClose: (reason) => {
        this.#connection = undefined
        for (const one of this.#waiting.splice(0)) one.reject(this.#unreachable(reason))
      },
    })
  }

  #answer(message: unknown): void {
    const { value, refusal, problem }: Readonly<Record<string, unknown>> = {
      ...(typeof message === 'object' && message),
    }
    const next = this.#waiting.shift()
    if (typeof refusal === 'string') next?.reject(new InvitationError(refusal))
    else if (typeof problem === 'string') next?.reject(this.#unreachable(problem))
    else next?.resolve(value)
  }

  #send(link: MessageLink, question: unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ resolve, reject })
      link.send(question)
    })
  }

  #unreachable(reason: string, cause?: unknown): UnreachableError {
    return new UnreachableError(endpointOf(this.#init), reason, cause)
  }
}

function reasonOf(error: unknown): string {
  const reason = isBcosError(error) ? error.details['reason'] : undefined
  return typeof reason === 'string' ? reason : messageOf(error)
}
