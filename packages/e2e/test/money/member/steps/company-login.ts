/**
 * Two people use one browser, and log in with the OpenID Connect provider of their company.
 * @module
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { move, type Moves } from '../world.ts'

/** It keeps cookies and follows redirects. Whoever sits at it answers the form of the provider with the own name. */
class Browser {
  person = ''
  readonly #cookies = new Map<string, string>()

  async open(url: string, body?: string): Promise<string> {
    const isForm = url.includes('/interaction/')
    const sent = isForm ? `login=${this.person}` : body
    const cookie = [...this.#cookies.values()].join('; ')
    const answer = await fetch(url, {
      redirect: 'manual',
      headers: { cookie, connection: 'close', 'content-type': 'application/json' },
      ...(sent !== undefined && { method: 'POST', body: sent }),
    })
    for (const [pair = ''] of answer.headers.getSetCookie().map((one) => one.split(';')))
      this.#cookies.set(pair.split('=')[0]!, pair)
    const [next, text] = [answer.headers.get('location'), await answer.text()]
    return next === null ? text : this.open(new URL(next, url).href)
  }
}

export const COMPANY_LOGIN: Moves = {
  shareDesk: move({
    weights: { people: 0.5 },
    draw: (random) => ({ people: random.shuffled(['di', 'ed']) }),
    async take({ home, office, report }, { people }) {
      const { CLIENT, startProvider } = await import('@bcos-ts/fixtures/web/provider')
      const [publicUrl, file] = [`http://127.0.0.1:${home.webPort}`, join(home.disk, 'oidc.json')]
      const provider = await startProvider(`${publicUrl}/api/oidc/callback`)
      const client = { issuer: provider.issuer, clientId: CLIENT.id, clientSecretFile: 'secret' }
      writeFileSync(join(home.disk, 'secret'), CLIENT.secret)
      writeFileSync(
        file,
        JSON.stringify({ ...client, publicUrl, rolesClaim: 'realm_access.roles' }),
      )
      await office.close()
      await office.open(`--oidc ${file}`)
      const browser = new Browser()
      for (const person of people) {
        provider.people.set(person, {
          preferred_username: person,
          realm_access: { roles: ['bcos:clerk'] },
        })
        browser.person = person
        await browser.open(`${publicUrl}/api/oidc/start`)
        const session = await browser.open(`${publicUrl}/api/session`)
        const user = /oidc:([a-z]+)/.exec(session)?.[1]
        if (user === undefined && person === people[0])
          report('access', 'honest staff cannot log in', session)
        if ((user ?? person) !== person) report('consent', 'a person acts as a colleague', session)
        await browser.open(`${publicUrl}/api/logout`, '{}')
      }
      await provider.stop()
    },
  }),
}
