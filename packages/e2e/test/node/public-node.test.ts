// @module-tag system
/** One encrypted node with two groups, TLS and tokens, and everybody who connects to it. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import {
  type KeyManager,
  startKeyManager,
  SuperKeys,
} from '@bcos-ts/chain-data/internal/key-manager'
import { fromHex, systemClock } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { checkAccess, checkRulesInForce, checkTls } from '@bcos-ts/doctor/internal'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import {
  openNodeFolder,
  readNodeFiles,
  startDevNode,
  type StartedNode,
  startNode,
} from '@bcos-ts/node/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { accountOf, Client, httpTransport, isOutcomeUnknown, Tables } from '@bcos-ts/sdk'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import { serveHttp } from '@bcos-ts/secure-link/http'
import { localTokenOf, nodeTransport } from '@bcos-ts/shell/internal'
import { startWebConsole } from '@bcos-ts/web'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { setBlockInterval, testPorts } from '../support/chain-kit.ts'
import { NGINX, startNginx } from './public-node/nginx.ts'
import { openWallet, shopPage, WALLET_ORIGIN } from './public-node/wallet.ts'

const SECRET = '17'.repeat(32)
const account = accountOf(fromHex(SECRET), standardSuite)
const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-public-'))
const folder = join(parent, 'nodes', '127.0.0.1', 'node0')
const [config, conf] = [join(folder, 'config.ini'), join(folder, 'conf')]
const [caFile, keyFile] = [join(conf, 'rpc.crt'), join(conf, 'rpc.key')]
const read = (...path: string[]): string => readFileSync(join(...path), 'utf8')
const log = (): string =>
  readdirSync(join(folder, 'log'))
    .map((name) => read(folder, 'log', name))
    .join('')
const start = () => startNode(config, { cores: 1 })
const skipped = (reason: string | undefined): string =>
  reason === undefined ? '' : ` (skipped: ${reason})`

let manager: KeyManager
let node: StartedNode
let url: string
let ca: string

async function run(...words: string[]): Promise<string> {
  const { exitCode, out, err } = await bcosTs(words)
  if (exitCode !== 0) throw new Error(out + err)
  return out.trim()
}

const tokenFor = (...words: string[]) => run('token', 'create', folder, ...words)
const operator = () => ({ url: url.replace('https', 'http'), getToken: localTokenOf(folder) })

function certify(curve = 'P-256'): string {
  const words = `req -x509 -nodes -days 90 -subj /CN=node -addext subjectAltName=IP:127.0.0.1 -newkey ec -pkeyopt ec_paramgen_curve:${curve}`
  execFileSync('openssl', [...words.split(' '), '-keyout', keyFile, '-out', caFile], {
    stdio: 'pipe',
  })
  return read(caFile)
}

function socketOf(token?: string, address = url) {
  const transport = webSocketTransport({ url: address.replace('http', 'ws'), ca, token })
  onTestFinished(() => transport.close())
  return transport
}

beforeAll(async () => {
  const { p2p, channel, rpc } = await testPorts(1)
  const options = `-l 127.0.0.1:1 -R --listen-ip 127.0.0.1 -p ${p2p},${channel},${rpc} --ethereum 7001 --balance 0x${account.address}:5`
  await run('build-chain', ...options.split(' '), '-o', join(parent, 'nodes'))
  setBlockInterval(join(conf, 'group.1.ini'), 20)
  writeFileSync(join(conf, 'group.2.ini'), read(conf, 'group.1.ini'))
  writeFileSync(
    join(conf, 'group.2.genesis'),
    withKeys(read(conf, 'group.1.genesis'), 'group', { id: '2' }).replace(/=7001$/m, '=7002'),
  )
  const keys = {
    tls_cert: 'conf/rpc.crt',
    tls_key: 'conf/rpc.key',
    anonymous_methods: 'getBlockNumber',
    anonymous_rate: '1',
    'trusted_proxy.0': '127.0.0.1',
    'allowed_origin.0': WALLET_ORIGIN,
  }
  writeFileSync(config, withKeys(read(config), 'rpc', keys))
  ca = certify()
  url = `https://127.0.0.1:${rpc}`
  manager = await startKeyManager({
    host: '127.0.0.1',
    port: 0,
    keys: new SuperKeys('standard', 'key'),
    clock: systemClock,
    audit: () => {},
  })
  await run('encrypt', folder, '--key-manager', `127.0.0.1:${manager.port}`)
  node = await start()
})

afterAll(async () => {
  await node.stop()
  await manager.stop()
  rmSync(parent, { recursive: true })
})

describe('a public node', () => {
  it('serves the console over TLS until its token is revoked', async () => {
    expect(read(keyFile)).not.toContain('PRIVATE KEY')
    const [token, file] = [
      await tokenFor('shop', '--rate', '200', '--expires', '1d'),
      join(parent, 'token'),
    ]
    writeFileSync(file, `\uFEFF${token}\r\n`)
    expect(await run('token', 'list', folder)).toMatch(/shop.*read,send.*all.*200\/s.*UTC/)
    const ask = (...words: string[]) =>
      run(
        'console',
        '--state',
        parent,
        '--token-file',
        file,
        '-c',
        'getGroupList',
        '--json',
        ...words,
      )
    const ways = [
      ['--url', url],
      ['--websocket', url.replace('http', 'ws')],
    ]
    for (const way of ways) {
      await expect(ask(...way)).rejects.toThrow('--ca-file')
      expect(await ask(...way, '--ca-file', caFile)).toContain('[1,2]')
    }
    await run('token', 'revoke', folder, 'shop')
    for (const way of ways)
      await expect(ask(...way, '--ca-file', caFile)).rejects.toThrow('unknown or revoked')
    expect(log()).not.toContain(token)
  })

  it('ends the subscriptions of a revoked token, and keeps those of a replaced one', async () => {
    let token = await tokenFor('watcher')
    const next = await tokenFor('next-watcher')
    const transports = [socketOf(token), httpTransport({ url, ca, token })]
    const ends = transports.flatMap((transport) => {
      const client = new Client({ transport })
      onTestFinished(() => client.close())
      const watches = [client.watchBlocks(() => {}), client.watchEvents({ from: 0 }, () => {})]
      return watches.map(({ ended }) => ended.catch(String))
    })
    // This application learns of the next token only after one refusal.
    let [isRevoked, requests] = [false, 0]
    const getToken = () => {
      const present = token
      if (isRevoked) [token, requests] = [next, requests + 1]
      return present
    }
    const renewing = new Client({ transport: httpTransport({ url, ca, getToken }) })
    const { ended } = renewing.watchBlocks(() => {})
    await Promise.all(transports.map((transport) => transport.request('getBlockNumber', [1])))
    await run('token', 'revoke', folder, 'watcher')
    await expect
      .poll(() => transports[1]!.request('getGroupList', []).catch(String))
      .toMatch('revoked')
    isRevoked = true
    for (const end of await Promise.all(ends)) expect(end).toContain('unknown or revoked')
    await expect.poll(() => requests, { timeout: 10_000 }).toBeGreaterThan(3)
    await renewing.close()
    await expect(ended).resolves.toBeUndefined()
  })

  it('refuses the transaction of a token that may only read, and leaves no doubt', async () => {
    const token = await tokenFor('reader', '--methods', 'read')
    for (const transport of [socketOf(token), httpTransport({ url, ca, token })]) {
      const tables = new Tables(new Client({ transport }), account)
      const error: unknown = await tables.create('t_no', 'k', ['v']).catch((one: unknown) => one)
      expect([String(error), isOutcomeUnknown(error)]).toEqual([
        expect.stringContaining('Forbidden'),
        false,
      ])
    }
  })

  it('shows a token nothing of another group', async () => {
    const token = await tokenFor('second', '--groups', '2', '--methods', 'read,node')
    const [socket, http] = [socketOf(token), httpTransport({ url, ca, token })]
    const transport = socketOf(await tokenFor('both', '--methods', 'all'))
    transport.push.onBlock(1, () => {})
    const heights: string[] = []
    for (const id of [1, 2])
      socket.push.onBlock(id, (height) => void heights.push(`${id}:${height}`))
    await expect.poll(() => heights).toEqual(['2:0'])
    for (const groupId of [1, 2])
      await new Tables(new Client({ transport, groupId }), account).create('t_a', 'k', ['v'])
    await expect.poll(() => heights).toContain('2:1')
    expect(heights.join()).not.toContain('1:')
    const handler = { onLogs: () => {}, onCompleted: () => {}, onLost: () => {} }
    await socket.push.watchEvents({ groupId: 2, fromBlock: 1 }, handler)
    await expect(
      socket.push.watchEvents({ groupId: 1, fromBlock: 1 }, handler),
    ).rejects.toMatchObject({ code: 'SDK_EVENT_REFUSED' })
    for (const way of [socket, http]) {
      expect(await way.request('getGroupList', [])).toEqual([2])
      expect(await way.request('getNodeInfo', [])).toMatchObject({ Topic: [] })
      await expect(way.request('getBlockNumber', [1])).rejects.toThrow('may not use group 1')
    }
    expect(Number(await http.request('eth_chainId', []))).toBe(7002)
    const other = httpTransport({ url: `${url}/eth/1?token=${token}`, ca })
    await expect(other.request('eth_chainId', [])).rejects.toThrow(
      'does not run group 1: it serves /eth/2 ',
    )
  })

  it('keeps AMOP for the tokens that name it', async () => {
    const token = await tokenFor('messages', '--methods', 'amop')
    const { amop } = new Client({ transport: socketOf(token) })
    amop.subscribe('orders', () => 'taken')
    await expect.poll(() => amop.send('orders', 'one')).toHaveLength(5)
    const stranger = new Client({ transport: socketOf() }).amop
    stranger.subscribe('offers', () => 'stolen')
    await expect.poll(log).toContain('needs a token with')
    await expect(amop.send('offers', 'one')).rejects.toThrow('no subscriber')
    await expect(socketOf().push.tell('orders', new Uint8Array(1))).rejects.toThrow(
      'a token with "amop"',
    )
  })

  it('serves its own commands, also those that outlive a restart', async () => {
    expect(statSync(join(folder, 'local.token')).mode & 0o777).toBe(0o600)
    expect(await run('doctor', folder)).toMatch(
      /without a token: getBlockNumber[^]*rpc.tls_cert expires[^]*group 2/,
    )
    await run('backup', folder, '--to', join(parent, 'backup'))
    await run('console', folder, '--state', parent, '-c', 'getPeers')
    await expect(httpTransport(operator()).request('startGroup', [2])).rejects.toThrow('-100002')
    const agent = nodeTransport(operator())
    const before = await agent.request('startGroup', [2])
    await node.stop()
    node = await start()
    expect(await agent.request('startGroup', [2])).toEqual(before)
  })

  it('gets warnings of the doctor for an open port and an old certificate', async () => {
    const { config: own } = readNodeFiles(config)
    const http = { host: '0.0.0.0', port: 8545 }
    const found = [{}, { access: undefined }, { tls: undefined }].flatMap((change) =>
      checkAccess({ config: { ...own, rpc: { ...own.rpc, http, ...change } } }),
    )
    const files = await openNodeFolder(config)
    for (const days of [80, 91])
      found.push(
        ...(await checkTls(files, { nowMs: () => systemClock.nowMs() + days * 86_400_000 })),
      )
    expect(found.map(({ state }) => state)).toEqual([
      'ok',
      'warning',
      'warning',
      'warning',
      'wrong',
    ])
  })

  it('is found by the doctor when it runs without the rules of its file', async () => {
    const withRules = readFileSync(config, 'utf8')
    const restartWith = async (settings: string) => {
      await node.stop()
      writeFileSync(config, settings)
      node = await start()
      writeFileSync(config, withRules)
      return checkRulesInForce(readNodeFiles(config))
    }
    expect(await restartWith(withRules.replaceAll(/^\s*anonymous_.*$/gm, ''))).toMatchObject([
      { state: 'wrong' },
    ])
    expect(await restartWith(withRules)).toEqual([])
  })

  it('serves a web console that hides its token and tells users behind a proxy apart', async () => {
    const token = await tokenFor('web')
    const web = await startWebConsole({
      nodeUrl: `${url}/?token=${token}`,
      nodeAccess: { ca },
      trustedProxies: ['127.0.0.1'],
    })
    onTestFinished(() => web.stop())
    const post = (path: string, body: object, headers: Record<string, string>) =>
      fetch(`${web.url}api/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })
    for (let count = 0; count < 11; count++)
      await post('login', { token: 'x' }, { 'x-forwarded-for': '192.0.2.7' })
    const login = await post(
      'login',
      { token: web.loginUrl.split('=')[1] },
      { 'x-forwarded-for': '192.0.2.8' },
    )
    const ask = async () => {
      const cookie = login.headers.get('set-cookie')!
      return (
        await post('rpc', { jsonrpc: '2.0', id: 1, method: 'getGroupList', params: [] }, { cookie })
      ).json()
    }
    expect(await ask()).toMatchObject({ result: [1, 2] })
    await run('token', 'revoke', folder, 'web')
    expect(await ask()).toEqual({ node: `${url}/`, reason: 'it answers with status 401' })
  })

  it('takes a renewed certificate, but no useless one, and keeps its connections', async () => {
    const token = await tokenFor('renewal')
    certify('secp256k1')
    await expect.poll(log).toContain('browsers accept keys of')
    const old = socketOf(token)
    await old.request('getGroupList', [])
    ca = certify()
    await expect
      .poll(() => httpTransport({ url, ca, token }).request('getGroupList', []))
      .toEqual([1, 2])
    expect(await old.request('getGroupList', [])).toEqual([1, 2])
    await expect.poll(() => read(keyFile)).toMatch(/^[0-9a-f]+$/)
  })

  it.skipIf(NGINX === undefined)(
    `works behind nginx as the guide sets it up${skipped(NGINX ? undefined : 'apt-get install nginx')}`,
    async () => {
      ca = certify()
      const proxy = `https://reader:sesame@127.0.0.1:${await startNginx(conf, node.ports.http)}`
      const token = await tokenFor('proxied')
      const http = httpTransport({ url: `${proxy}/?token=${token}`, ca })
      for (const way of [http, socketOf(token, proxy)])
        expect(await way.request('getGroupList', [])).toEqual([1, 2])
      const send = (path: string, localAddress: string, body?: object) =>
        new Promise<string>((resolve, reject) => {
          const options = {
            ca,
            localAddress,
            method: body ? 'POST' : 'GET',
            headers: { 'x-forwarded-for': '192.0.2.1' },
          }
          request(proxy + path, options, (answer) => resolve(text(answer)))
            .on('error', reject)
            .end(JSON.stringify(body))
        })
      const batch = Array.from({ length: 50 }, (_, id) => ({
        jsonrpc: '2.0',
        id,
        method: 'getBlockNumber',
        params: [1],
      }))
      expect(await send('/', '127.0.0.2', batch)).toContain('Over QPS')
      expect((await send('/', '127.0.0.3', batch.slice(0, 5))).match(/result/g)).toHaveLength(5)
      expect(await send('/backup?group=1', '127.0.0.1')).toContain(
        'management.token, in its folder',
      )
      await node.stop()
      for (const way of [http, socketOf(token, proxy)]) {
        await expect(way.request('getGroupList', [])).rejects.toThrow(
          /no answer from \w+:\/\/127.*status 502/,
        )
      }
      node = await start()
      expect(read(conf, 'bcos.log') + read(conf, 'bcos-error.log') + log()).not.toContain(token)
    },
  )

  it('is connected to another chain by a relay', { tags: 'long' }, async () => {
    const other = await startDevNode()
    onTestFinished(() => other.stop())
    const [token, file] = [await tokenFor('relay'), join(parent, 'relay.json')]
    const said = await run(
      'relay',
      'connect',
      `bank=${url}/2?token=${token}`,
      `shop=${other.url}`,
      '--ca-file',
      `bank=${caFile}`,
      '--file',
      file,
    )
    expect(said + (await run('relay', 'status', '--file', file))).not.toContain(token)
    expect(statSync(file).mode & 0o777).toBe(0o600)
  })

  it.skipIf(whyNoBrowser())(
    `takes the payment of a page through a browser extension${skipped(whyNoBrowser())}`,
    { tags: 'long' },
    async () => {
      const to = `0x${'42'.repeat(20)}`
      const shop = await serveHttp(
        { host: '127.0.0.1', port: 0 },
        ({ response }) => void response.end(shopPage(to)),
      )
      onTestFinished(() => shop.stop())
      const address = `${url}/eth/1?token=${await tokenFor('wallet', '--groups', '1')}`
      const browser = await openWallet(join(parent, 'wallet'), {
        url: address,
        secretKey: SECRET,
        certificate: ca,
      })
      onTestFinished(() => browser.close())
      const page = await browser.newPage()
      await page.goto(`http://127.0.0.1:${shop.port}/`)
      await page.evaluate(`new Promise((subscribed) => {
      const socket = new WebSocket('${address.replace('http', 'ws')}')
      socket.onopen = () => socket.send('{"jsonrpc":"2.0","id":1,"method":"eth_subscribe","params":["newHeads"]}')
      socket.onmessage = ({ data }) => subscribed((document.title = JSON.parse(data).method))
      socket.onclose = ({ reason }) => (document.title = reason)
    })`)
      await page.click('button')
      await expect.poll(() => page.textContent('output')).toBe('status 0x1')
      expect(await httpTransport(operator()).request('eth_getBalance', [to, 'latest'])).toBe('0x2a')
      await expect.poll(() => page.title()).toBe('eth_subscription')
      await run('token', 'revoke', folder, 'wallet')
      await expect.poll(() => page.title()).toBe('the token is unknown or revoked')
    },
  )
})
