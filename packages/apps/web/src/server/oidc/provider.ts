/**
 * Talks to the OpenID Connect provider: the authorization code flow with PKCE, state and nonce.
 * @module
 */
import { recordOf, rolesInClaim } from '@bcos-ts/common/internal'
import * as oidc from 'openid-client'
import type { OidcSettings } from './settings.ts'

const DEADLINE_SECONDS = 10

/** What ties the answer of the provider to the browser that has asked. */
export interface Checks {
  readonly state: string
  readonly nonce: string
  readonly verifier: string
}

export interface Claims extends Readonly<Record<string, unknown>> {
  readonly iss: string
  readonly sub: string
}

export class Provider {
  readonly #settings: OidcSettings
  readonly #callback: URL
  #configuration: Promise<oidc.Configuration> | undefined

  /** Nothing is sent to the provider before the first login. */
  constructor(settings: OidcSettings, callback: URL) {
    this.#settings = settings
    this.#callback = callback
  }

  /** Where the browser logs in. */
  async loginUrl({ state, nonce, verifier }: Checks): Promise<URL> {
    return oidc.buildAuthorizationUrl(await this.#discover(), {
      redirect_uri: this.#callback.href,
      scope: this.#settings.scope,
      state,
      nonce,
      code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
      code_challenge_method: 'S256',
      // A new authentication is required, because the provider may still have the session of the person who has used this browser before.
      prompt: 'login',
      max_age: '0',
    })
  }

  /** The claims of the person for the query with which the browser has come back. */
  async claimsOf(query: string, { state, nonce, verifier }: Checks): Promise<Claims> {
    const configuration = await this.#discover()
    const tokens = await oidc.authorizationCodeGrant(
      configuration,
      new URL(query, this.#callback),
      {
        expectedState: state,
        expectedNonce: nonce,
        pkceCodeVerifier: verifier,
      },
    )
    const claims = tokens.claims()
    if (claims === undefined) throw new Error('the provider has sent no ID token')
    const { rolesClaim, rolesPrefix } = this.#settings
    const isComplete =
      rolesInClaim(claims, rolesClaim, rolesPrefix).length > 0 &&
      (claims['preferred_username'] ?? claims['email']) !== undefined
    if (isComplete || configuration.serverMetadata().userinfo_endpoint === undefined) return claims
    // Missing claims are fetched from the UserInfo endpoint. By the standard, the claims of a scope are there and not in the ID token.
    return {
      ...(await oidc.fetchUserInfo(configuration, tokens.access_token, claims.sub)),
      ...claims,
    }
  }

  /** Fetches the provider's discovery document. Logins at the same time share one request, and the next login repeats one that has failed. */
  #discover(): Promise<oidc.Configuration> {
    const { issuer, clientId } = this.#settings
    const execute = [oidc.enableNonRepudiationChecks]
    // oxlint-disable-next-line typescript/no-deprecated -- the settings allow HTTP only on this machine
    if (issuer.protocol === 'http:') execute.push(oidc.allowInsecureRequests)
    const options = { execute, timeout: DEADLINE_SECONDS }
    const discoverAt = (url: URL): Promise<oidc.Configuration> =>
      oidc.discovery(url, clientId, undefined, secretAuthentication(this.#settings), options)
    this.#configuration ??= discoverAt(issuer)
      .catch((error: unknown) => {
        if (recordOf(error)['code'] !== 'OAUTH_JSON_ATTRIBUTE_COMPARISON_FAILED') throw error
        // The issuer is tried again with its final slash added or removed. Both URLs give the same discovery document, but only one matches
        // the issuer's name in that document.
        const { href } = issuer
        return discoverAt(new URL(href.endsWith('/') ? href.slice(0, -1) : `${href}/`))
      })
      .catch((error: unknown) => {
        this.#configuration = undefined
        throw error
      })
    return this.#configuration
  }
}

/**
 * Sends the client secret in the `Authorization` header, the default of the standard. A provider that does not list that method gets the
 * secret in the body.
 */
function secretAuthentication({
  clientId,
  clientSecret,
  clientAuthentication,
}: OidcSettings): oidc.ClientAuth {
  return (server, client, body, headers) => {
    const hasBasic = server.token_endpoint_auth_methods_supported?.includes('client_secret_basic')
    const isInBody =
      clientAuthentication === ''
        ? hasBasic === false
        : clientAuthentication === 'client_secret_post'
    if (isInBody) return oidc.ClientSecretPost(clientSecret)(server, client, body, headers)
    // The header is built here, because the library also escapes "-", "." and "_", which some providers do not decode.
    const pair = `${encodeURIComponent(clientId)}:${encodeURIComponent(clientSecret)}`
    return headers.set('authorization', `Basic ${btoa(pair)}`)
  }
}
