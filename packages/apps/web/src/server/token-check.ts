import type { Clock } from '@bcos-ts/common'
import { shareOf } from '@bcos-ts/secure-link/internal'
import type { Caller } from './caller.ts'
import type { Exchange } from './exchange.ts'
import { LoginRateLimit } from './sessions.ts'
import type { Tokens } from './tokens.ts'

/** The bearer token of a request; `undefined` without one. A web server in front can use other schemes for its own login. */
export function bearerOf({ request }: Exchange): string | undefined {
  return /^bearer +(.*)$/i.exec(request.headers.authorization ?? '')?.[1]
}

/** Recognises back ends by their API tokens. */
export class TokenCheck {
  readonly #tokens: Tokens | undefined
  readonly #limit: LoginRateLimit

  constructor(tokens: Tokens | undefined, clock: Clock) {
    this.#tokens = tokens
    this.#limit = new LoginRateLimit(clock)
  }

  /**
   * The caller that an API token stands for, or `nobody` for a wrong token. Only the first wrong tokens of an address are logged, so that
   * strangers cannot fill the disk.
   */
  async callerOf(token: string, nobody: Caller): Promise<Caller> {
    const user = await this.#tokens?.userOf(token)
    if (user !== undefined) return nobody.as(user)
    const address = shareOf(nobody.address)
    if (!this.#limit.mayTry(address)) return nobody
    this.#limit.noteFailure(address)
    await nobody.note('loginFailed', { reason: 'wrong API token' })
    return nobody
  }
}
