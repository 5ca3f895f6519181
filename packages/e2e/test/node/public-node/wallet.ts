/**
 * A small wallet for tests, as an extension of Manifest V3. Like the wallets of users, it gives pages `window.ethereum`,
 * keeps its key in a service worker, and knows only a URL of the node.
 * @module
 */
import { createHash, generateKeyPairSync, X509Certificate } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { launchOptions } from '@bcos-ts/fixtures/web/browser'
import { type BrowserContext, chromium } from 'playwright-core'

const SPKI = { type: 'spki', format: 'der' } as const
const KEY = generateKeyPairSync('rsa', { modulusLength: 1024 }).publicKey.export(SPKI)

/** Chromium writes the hash of the manifest's key with the letters a to p. */
export const WALLET_ORIGIN = `chrome-extension://${createHash('sha256')
  .update(KEY)
  .digest('hex')
  .slice(0, 32)
  .replaceAll(/./g, (digit) => (Number.parseInt(digit, 16) + 10).toString(26))}`

const IN_PAGES = { matches: ['http://127.0.0.1/*'], run_at: 'document_start' }
const MANIFEST = {
  manifest_version: 3,
  name: 'Test wallet',
  version: '1',
  key: KEY.toString('base64'),
  background: { service_worker: 'worker.js' },
  content_scripts: [
    { ...IN_PAGES, js: ['bridge.js'] },
    { ...IN_PAGES, js: ['provider.js'], world: 'MAIN' },
  ],
}

const PROVIDER = `window.ethereum = { request: (call) => new Promise((resolve, reject) => {
  const { port1, port2 } = new MessageChannel()
  port1.onmessage = ({ data }) => (data.error ? reject(new Error(data.error)) : resolve(data.result))
  postMessage(call, location.origin, [port2])
}) }`

const BRIDGE = `addEventListener('message', async ({ data, ports }) => ports[0].postMessage(await chrome.runtime.sendMessage(data)))`

const workerOf = (url: string, secretKey: string): string => `importScripts('ethers.js')
const node = new ethers.JsonRpcProvider('${url}')
const wallet = new ethers.Wallet('${secretKey}', node)
async function answer({ method, params }) {
  if (method === 'eth_requestAccounts') return [wallet.address]
  if (method === 'eth_sendTransaction') return (await wallet.sendTransaction(params[0])).hash
  return node.send(method, params)
}
chrome.runtime.onMessage.addListener((call, _sender, reply) => {
  answer(call).then((result) => reply({ result }), (error) => reply({ error: error.message }))
  return true
})`

export const shopPage = (
  to: string,
): string => `<!doctype html><button>Pay</button><output></output><script>
async function pay() {
  const [from] = await ethereum.request({ method: 'eth_requestAccounts' })
  const hash = await ethereum.request({ method: 'eth_sendTransaction', params: [{ from, to: '${to}', value: '0x2a' }] })
  for (;;) {
    const receipt = await ethereum.request({ method: 'eth_getTransactionReceipt', params: [hash] })
    if (receipt) return 'status ' + receipt.status
  }
}
document.querySelector('button').onclick = async () => (document.querySelector('output').value = await pay().catch(String))
</script>`

/** A browser with the wallet, which trusts one certificate. */
export async function openWallet(
  folder: string,
  { url, secretKey, certificate }: Readonly<Record<'url' | 'secretKey' | 'certificate', string>>,
): Promise<BrowserContext> {
  const ethers = join(
    createRequire(import.meta.url).resolve('ethers'),
    '../../dist/ethers.umd.min.js',
  )
  const files = {
    'manifest.json': JSON.stringify(MANIFEST),
    'provider.js': PROVIDER,
    'bridge.js': BRIDGE,
    'worker.js': workerOf(url, secretKey),
    'ethers.js': readFileSync(ethers),
  }
  mkdirSync(folder)
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
  const pin = createHash('sha256')
    .update(new X509Certificate(certificate).publicKey.export(SPKI))
    .digest('base64')
  const { executablePath, args } = launchOptions()
  const browser = await chromium.launchPersistentContext(`${folder}-profile`, {
    executablePath,
    ignoreDefaultArgs: ['--disable-extensions'],
    args: [
      ...args,
      `--load-extension=${folder}`,
      `--ignore-certificate-errors-spki-list=${pin}`,
      '--no-proxy-server',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    ],
  })
  if (browser.serviceWorkers().length === 0) await browser.waitForEvent('serviceworker')
  return browser
}
