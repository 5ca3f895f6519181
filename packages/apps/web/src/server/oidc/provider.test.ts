import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readBody, serveHttp } from '@bcos-ts/secure-link/internal/http'
import { expect, it, onTestFinished } from 'vitest'
import { Provider } from './provider.ts'
import { readOidcSettings } from './settings.ts'

it.each([
  ['/realm', '/realm/', undefined, `Basic ${btoa('bcos-console:a_b.c')}`],
  ['/realm/', '/realm', 'client_secret_post', 'client_id=bcos-console&client_secret=a_b.c'],
])('reaches the issuer %s as %s, with the method %s', async (path, typed, method, expected) => {
  let [origin, seen] = ['', '']
  const server = await serveHttp({ host: '127.0.0.1', port: 0 }, async ({ request, response }) => {
    seen = `${request.headers.authorization} ${await readBody(request, 1000)}`
    response.writeHead(request.method === 'GET' ? 200 : 400, { 'Content-Type': 'application/json' })
    response.end(
      JSON.stringify({
        issuer: origin + path,
        token_endpoint: `${origin}/token`,
        error: 'invalid_grant',
      }),
    )
  })
  origin = `http://127.0.0.1:${server.port}`
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-oidc-'))
  onTestFinished(() => server.stop().then(() => rmSync(folder, { recursive: true })))
  const file = join(folder, 'oidc.json')
  const client = {
    clientId: 'bcos-console ',
    clientSecretFile: 'secret',
    clientAuthentication: method,
  }
  writeFileSync(join(folder, 'secret'), 'a_b.c')
  writeFileSync(
    file,
    JSON.stringify({ ...client, issuer: origin + typed, publicUrl: origin, rolesClaim: 'roles' }),
  )
  const provider = new Provider(await readOidcSettings(file), new URL(origin))
  const login = provider.claimsOf('?code=c&state=s', { state: 's', nonce: 'n', verifier: 'v' })
  await expect(login).rejects.toMatchObject({ error: 'invalid_grant' })
  expect(seen).toContain(expected)
})
