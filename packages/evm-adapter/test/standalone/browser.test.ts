// @module-tag system
import { once } from 'node:events'
import { createServer } from 'node:http'
import { toHex } from '@bcos-ts/common'
import { compileContracts } from '@bcos-ts/fixtures/evm-adapter/standalone/contracts'
import { openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { build } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'
import { createEvm } from '../../src/index.ts'

const { Shop, Token } = compileContracts()
const ALICE = `0x${'a1'.repeat(20)}`
/** So many calls make the code hot, so that the interpreter tries to compile it. */
const CALLS = 3000
const PROGRAM = `
  import { createEvm } from '@bcos-ts/evm-adapter'
  const { Shop, Token } = ${JSON.stringify({ Shop, Token })}
  const failureOf = (run) => { try { run() } catch (error) { return error } }
  const evm = createEvm()
  const shop = evm.deploy(Shop)
  evm.at(Token.abi, shop.read('token'))

  for (let i = 0; i < ${CALLS}; i++) shop.send('attempt', ['${ALICE}', i % 2])
  const snapshot = evm.snapshot()
  const event = shop.send('pay', ['${ALICE}', 0]).events[0].name
  const reason = failureOf(() => shop.send('pay', ['${ALICE}', 1])).details.reason
  evm.restore(snapshot)
  const curves = failureOf(() => shop.send('ask', ['${'b'.padStart(40, '0')}', new Uint8Array(256)])).code
  document.body.textContent = JSON.stringify({
    event, reason, curves,
    digest: shop.read('digest', ['0x']),
    state: Array.from(evm.save(), (byte) => byte.toString(16).padStart(2, '0')).join(''),
    hasEval: failureOf(() => new Function('')) === undefined,
  })`
const why = whyNoBrowser()

it.skipIf(why !== undefined)(
  `gives the results of Node.js in Chromium, also where eval is forbidden${why ? ` (skipped: ${why})` : ''}`,
  async () => {
    const { outputFiles } = await build({
      stdin: { contents: PROGRAM, resolveDir: import.meta.dirname },
      bundle: true,
      format: 'esm',
      platform: 'browser',
      write: false,
    })
    const server = createServer(({ url }, response) => {
      if (url === '/strict') response.setHeader('content-security-policy', "default-src 'self'")
      const isScript = url === '/program.js'
      response.setHeader('content-type', isScript ? 'text/javascript' : 'text/html')
      response.end(
        isScript ? outputFiles[0]?.text : '<body><script type="module" src="/program.js"></script>',
      )
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const browser = await openBrowser()
    onTestFinished(async () => {
      await browser.close()
      server.close()
    })
    const evm = createEvm()
    const shop = evm.deploy(Shop)
    for (let i = 0; i < CALLS; i++) shop.send('attempt', [ALICE, i % 2])
    for (const path of ['/open', '/strict']) {
      const page = await browser.newPage()
      await page.goto(`http://127.0.0.1:${Object(server.address()).port}${path}`)
      expect(JSON.parse((await page.textContent('body')) ?? '')).toEqual({
        event: 'Transfer',
        reason: 'TooPoor(has: 0, needs: 1)',
        curves: 'EVM_MISSING_CURVES',
        digest: shop.read('digest', ['0x']),
        state: toHex(evm.save()),
        hasEval: path === '/open',
      })
    }
  },
)
