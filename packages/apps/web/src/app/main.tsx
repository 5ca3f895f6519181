/**
 * Start of the pages.
 * @module
 */
import { render } from 'preact'
import { App } from './shell/app.tsx'

const TOKEN = /^#login=([0-9a-f]+)$/

/** Takes the login token from the link. The token leaves the address bar, so that it is not copied by mistake. */
function takeToken(): string | undefined {
  const [, token] = TOKEN.exec(location.hash) ?? []
  if (token !== undefined) history.replaceState(null, '', '#/')
  return token
}

// A new login link in an open tab changes only the fragment of the URL, so the page must reload itself.
addEventListener('hashchange', () => {
  if (TOKEN.test(location.hash)) location.reload()
})

const place = document.querySelector('#app')
if (place !== null) render(<App token={takeToken()} />, place)
