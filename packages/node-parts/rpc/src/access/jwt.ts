import { LruMap, messageOf, recordOf } from '@bcos-ts/common/internal'
import type { JWK, JWTPayload } from 'jose'
import type { Holder } from './grant.ts'
import { IssuerKeys, type IssuerParts } from './issuer-keys.ts'
import { type JwtRights, rightsOfClaims } from './jwt-rights.ts'
import type { KeySource } from './key-source.ts'
import { EXPIRED, Refusal } from './refusal.ts'

/** An outside issuer of tokens, and the most that they allow. */
export interface JwtSettings extends JwtRights, KeySource {
  readonly audience: string
}

/** How long the result of a check is cached, so that the signature of a token is not checked again. */
const CHECKED_MS = 60_000
const CHECKED_MAX = 2000
/** The issuer's clock may be ahead by this much. */
const EARLY_SECONDS = 30
/** Errors of the library after which another key may still fit. */
const OF_THE_KEY = /^ERR_(?:JWS_SIGNATURE_VERIFICATION_FAILED|JWKS_)/

/** Checks JSON Web Tokens. */
export class JwtIssuer {
  readonly keys: IssuerKeys
  readonly #settings: JwtSettings
  readonly #parts: IssuerParts
  readonly #checked = new LruMap<string, { holder: Holder; atMs: number }>(CHECKED_MAX)

  constructor(settings: JwtSettings, parts: IssuerParts) {
    this.keys = new IssuerKeys(settings, parts)
    this.#settings = settings
    this.#parts = parts
  }

  /** Loads the keys of the issuer. Throws `RPC_ACCESS_FILE`. */
  async start(): Promise<void> {
    await this.keys.start()
    if (this.#settings.methodsClaim !== undefined) return
    this.#parts.log.warn(
      'Every JWT for this audience has all rights of rpc.jwt_methods: name the claim with its roles in rpc.jwt_methods_claim',
    )
  }

  /** The holder of a token that was checked a moment ago. */
  recall(token: string): Holder | undefined {
    const known = this.#checked.get(token)
    if (known === undefined) return undefined
    return Math.abs(this.#parts.clock.nowMs() - known.atMs) < CHECKED_MS ? known.holder : undefined
  }

  /** Verifies a JWT and returns its holder, or a refusal. Waits for the issuer only when none of the known keys has signed the token. */
  async check(token: string): Promise<Holder | Refusal> {
    const found =
      (await this.#verify(token, await this.keys.current())) ??
      (await this.#verify(token, (await this.keys.renewed()) ?? []))
    if (found === undefined) {
      return this.keys.isFailing
        ? new Refusal(503, 'the node cannot get the keys of the issuer; try again later')
        : new Refusal(401, 'the JWT is refused: no key of the issuer has signed it')
    }
    if (found instanceof Refusal) return found
    const holder = this.#holderOf(found)
    if (holder instanceof Refusal) return holder
    this.#checked.set(token, { holder, atMs: this.#parts.clock.nowMs() })
    return holder
  }

  /** Tries each key that the header does not exclude. `undefined` when none has signed the token. */
  async #verify(token: string, keys: readonly JWK[]): Promise<JWTPayload | Refusal | undefined> {
    const { createLocalJWKSet, decodeProtectedHeader, jwtVerify } = await import('jose')
    const { issuer, audience } = this.#settings
    const terms = {
      issuer,
      audience,
      requiredClaims: ['exp', 'sub'],
      currentDate: new Date(this.#parts.clock.nowMs()),
      clockTolerance: EARLY_SECONDS,
    }
    try {
      const { kid, alg = 'none' } = decodeProtectedHeader(token)
      if (/^(?:none|HS\d+)$/.test(alg)) throw new Error(`the algorithm ${alg} has no public key`)
      for (const key of keys) {
        if (kid !== undefined && key.kid !== undefined && key.kid !== kid) continue
        const find = createLocalJWKSet({ keys: [key] })
        const verified = await jwtVerify(token, () => find({ alg }), terms).catch(passOverKey)
        if (verified !== undefined) return verified.payload
      }
      return undefined
    } catch (error) {
      // Claims are compared after the signature, so strangers do not learn these values.
      const { claim } = recordOf(error)
      const expected = claim === 'iss' ? issuer : claim === 'aud' ? audience : undefined
      const hint = expected === undefined ? '' : `; the node expects ${expected}`
      return new Refusal(401, `the JWT is refused: ${messageOf(error)}${hint}`)
    }
  }

  #holderOf(claims: JWTPayload): Holder | Refusal {
    const { sub, exp = 0 } = claims
    if (typeof sub !== 'string') return new Refusal(401, 'the JWT has an invalid sub')
    const rights = rightsOfClaims(claims, this.#settings)
    if (rights instanceof Refusal) return rights
    return {
      ...rights,
      client: `jwt:${sub}`,
      methodsMax: this.#settings.methods,
      ended: () => (this.#parts.clock.nowMs() < exp * 1000 ? undefined : EXPIRED),
    }
  }
}

function passOverKey(error: unknown): undefined {
  if (OF_THE_KEY.test(String(recordOf(error)['code']))) return undefined
  throw error
}
