/**
 * A real OpenID Connect provider on this machine. Its name is `localhost`, so for a browser it is another site than the console.
 * @module
 */
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { readBody } from '@bcos-ts/secure-link/internal/http'
import { Provider } from 'oidc-provider'

export const CLIENT = { id: 'console', secret: 'hush: +/%' }
const FORM =
  '<form method="post"><input name="login" aria-label="Login"><button>Continue</button></form>'

export interface TestProvider {
  readonly issuer: string
  /** The claims of each `sub`. Any other login is refused. */
  readonly people: Map<string, object>
  isDown: boolean
  stop(): Promise<void>
}

export async function startProvider(redirectUri: string): Promise<TestProvider> {
  const server = createServer()
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const test = {
    issuer: `http://localhost:${Object(server.address()).port}`,
    people: new Map<string, object>(),
    isDown: false,
    stop: () => new Promise<void>((resolve) => server.close(() => resolve()).closeAllConnections()),
  }
  const provider = new Provider(test.issuer, {
    clients: [{ client_id: CLIENT.id, client_secret: CLIENT.secret, redirect_uris: [redirectUri] }],
    claims: { profile: ['preferred_username', 'realm_access'], email: ['email', 'email_verified'] },
    features: { devInteractions: { enabled: false } },
    pkce: { required: () => true },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ ...test.people.get(sub), sub }) }),
  })
  const answer = provider.callback()
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    if (test.isDown) return void request.destroy()
    if (request.url?.startsWith('/interaction/') !== true) return answer(request, response)
    if (request.method === 'GET')
      return void response.writeHead(200, { 'Content-Type': 'text/html' }).end(FORM)
    const accountId = new URLSearchParams(await readBody(request, 1000)).get('login') ?? ''
    const grant = new provider.Grant({ accountId, clientId: CLIENT.id })
    grant.addOIDCScope('openid profile email')
    const result = test.people.has(accountId)
      ? { login: { accountId }, consent: { grantId: await grant.save() } }
      : { error: 'access_denied' }
    return provider.interactionFinished(request, response, result)
  }
  server.on('request', (request, response) => void serve(request, response))
  return test
}
