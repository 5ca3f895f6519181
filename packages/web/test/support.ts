import { request } from 'node:http'
import { concatBytes, fromUtf8 } from '@bcos-ts/common/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { type DevNode, type DevNodeInit, startDevNode } from '@bcos-ts/node'
import { type Account, accountOf, Client, httpTransport } from '@bcos-ts/sdk'
import { startWebConsole } from '../src/index.ts'
import type { WebConsole, WebConsoleInit } from '../src/server/web-console.ts'

export interface TestConsole {
  readonly chain: DevNode
  readonly client: Client
  readonly account: Account
  readonly web: WebConsole
  stop(): Promise<void>
}

/** A chain in memory with its console. */
export async function startTestConsole(
  init: Partial<WebConsoleInit> = {},
  node: DevNodeInit = {},
): Promise<TestConsole> {
  const chain = await startDevNode(node)
  // The first long call waits until a thread has loaded its modules.
  const client = new Client({ transport: httpTransport({ url: chain.url, timeoutMs: HANG_MS }) })
  const secretKey = chain.accounts[0]?.secretKey ?? new Uint8Array()
  const account = accountOf(secretKey, node.isGuomi === true ? guomiSuite : standardSuite)
  const web = await startWebConsole({ nodeUrl: chain.url, ...init })
  const stop = async (): Promise<void> => {
    await web.stop()
    await client.close()
    await chain.stop()
  }
  return { chain, client, account, web, stop }
}

export interface Reply {
  readonly status: number
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>
  readonly body: string
}

/** Sends any headers, as programs can. */
export function send(
  port: number,
  path: string,
  { body, headers = {} }: { body?: string; headers?: Readonly<Record<string, string>> } = {},
): Promise<Reply> {
  const method = body === undefined ? 'GET' : 'POST'
  return new Promise((resolve, reject) => {
    // Each request has its own connection, because a stalled server closes an idle one before it reads from it.
    const options = { host: '127.0.0.1', port, path, method, headers, agent: false }
    const sent = request(options, (response) => {
      const pieces: Uint8Array[] = []
      response.on('data', (piece: Uint8Array) => void pieces.push(piece))
      response.on('error', reject)
      response.on('end', () =>
        resolve({
          status: response.statusCode ?? 0,
          headers: response.headers,
          body: fromUtf8(concatBytes(...pieces)),
        }),
      )
    })
    sent.on('error', reject)
    sent.end(body)
  })
}

/** The cookie of a new session. */
export async function logIn(web: WebConsole): Promise<string> {
  const [, token = ''] = web.loginUrl.split('#login=')
  const reply = await send(web.port, '/api/login', { body: JSON.stringify({ token }) })
  return cookieOf(reply)
}

export function cookieOf({ headers }: Reply): string {
  const [cookie = ''] = headers['set-cookie'] ?? []
  return cookie.split(';', 1)[0] ?? ''
}
