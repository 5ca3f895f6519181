import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'

const HOOK = `import { writeSync } from 'node:fs'
export const load = (url, context, next) => (writeSync(1, url + '\\n'), next(url, context))`
const HEAVY = /\/(?:(?:privacy|crypto|alliance|recovery)\/dist|classic-level|zod|@noble)\//

it('loads no prover, database, schema or cryptography for a command that calls the service', () => {
  const hook = `data:text/javascript,${encodeURIComponent(HOOK)}`
  const program = `import { register } from 'node:module'
    register(${JSON.stringify(hook)})
    for (const name of ['run-process', 'commands/money', 'commands/trade', 'commands/statement'])
      await import('./dist/' + name + '.js')
    await import('@bcos-ts/service/internal/client')`
  const loaded = execFileSync(process.execPath, ['--input-type=module', '--eval', program], {
    cwd: new URL('..', import.meta.url),
    encoding: 'utf8',
  }).split('\n')
  expect(loaded.filter((url) => url.endsWith('service/dist/internal-client.js'))).toHaveLength(1)
  expect(loaded.filter((url) => HEAVY.test(url))).toEqual([])
})
