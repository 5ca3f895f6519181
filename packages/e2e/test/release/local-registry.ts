/** Verdaccio on loopback. It has our packages itself, and fetches all others from the registry in the settings of npm. */
import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { reservePorts } from '@bcos-ts/testing/servers'
import type { Shell } from '../guides/shell.ts'

/** Verdaccio is no dependency, because it would add 300 packages to every clone. */
const VERDACCIO = 'verdaccio@6.10.4'

export interface LocalRegistry {
  readonly url: string
  /** A file with settings of npm that may publish there. */
  readonly npmrc: string
}

/** The registry ends with the shell. */
export async function startRegistry(shell: Shell): Promise<LocalRegistry> {
  const host = `127.0.0.1:${await reservePorts(1)}`
  const url = `http://${host}/`
  const own = { access: '$all', publish: '$authenticated' }
  const config = {
    storage: './registry',
    listen: host,
    max_body_size: '50mb',
    web: { enable: false },
    auth: { htpasswd: { file: './htpasswd' } },
    uplinks: { npm: { url: (await shell.run('npm config get registry')).trim(), timeout: '120s' } },
    packages: { '@bcos-ts/*': own, 'bcos-ts': own, '**': { access: '$all', proxy: 'npm' } },
    log: { type: 'stdout', format: 'pretty', level: 'info' },
  }
  writeFileSync(join(shell.root, 'verdaccio.yaml'), JSON.stringify(config))
  const server = shell.start(
    `ca="$(npm config get cafile)"; [ "$ca" = null ] || export NODE_EXTRA_CA_CERTS="$ca"
    npm exec --yes --package ${VERDACCIO} -- verdaccio --config ./verdaccio.yaml`,
  )
  await server.printed(/http address/)
  const response = await fetch(`${url}-/user/org.couchdb.user:test`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'test', password: randomUUID() }),
  })
  const { token }: { token: string } = JSON.parse(await response.text())
  const npmrc = join(shell.root, 'publisher.npmrc')
  writeFileSync(npmrc, `registry=${url}\n//${host}/:_authToken=${token}\n`)
  return { url, npmrc }
}
