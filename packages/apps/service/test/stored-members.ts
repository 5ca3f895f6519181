/**
 * A chain with two groups and the folders of its members, as one file. The folder of `shop` is encrypted. A release that stores a
 * new form adds a file with `record-members.ts`.
 * @module
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import { fromHex, systemClock, systemRandom, systemTimers, toHex, utf8 } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { type Members, membersAt } from '@bcos-ts/fixtures/service/members'
import { memoryNodes } from '@bcos-ts/node/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { ChannelServer } from '@bcos-ts/rpc/channel'
import { HttpServer } from '@bcos-ts/rpc/http'
import { WebSocketListener } from '@bcos-ts/rpc/websocket'
import { unlockWith } from '@bcos-ts/shell/internal/secrets'
import type { Actor, NamedMember } from '../src/index.ts'

export interface Stored {
  /** The keys of `[extensions]` in both genesis files. */
  readonly extensions: Readonly<Record<string, string>>
  /** What the agents say about each member. */
  readonly accounts: Readonly<Record<string, readonly [string, NamedMember['accounts'][number]][]>>
  /** As hexadecimal text, by path. */
  readonly files: Readonly<Record<string, string>>
}

export const PEOPLE: readonly Actor[] = ['ann', 'bo'].map((name) => ({
  name,
  credential: name,
  isPerson: true,
}))

/** Lists that `shop` has paid, begun, and asked its second person for. */
export const LISTS = {
  paid: 'Payment ID,to,amount,reference\nP1,spy,11,Rent\nP2,bank,12,Fees',
  begun: 'spy,21\nbank,22\nspy,23',
  waiting: 'spy,61\nbank,62',
} as const

/** What `spy` has paid in advance for an invoice, from release 0.5.0 on. */
export const CLEARED = { to: 'bank', amount: '2', invoiceNumber: 'R-8' } as const
export const PREPAYMENT = { to: 'bank', amount: '3', invoiceNumber: 'R-7' } as const

export const read = (file: string | URL): Stored =>
  JSON.parse(brotliDecompressSync(readFileSync(file)).toString())

/** Writes the files into a new folder, and starts their node. */
export async function start({ extensions, accounts, files }: Stored) {
  const folder = mkdtempSync(join(tmpdir(), 'stored-members-'))
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true, mode: 0o700 })
    writeFileSync(join(folder, path), fromHex(content), { mode: 0o600 })
  }
  const suites = await createNodeSuites()
  let http!: HttpServer
  const node = memoryNodes({
    folder,
    size: 1,
    secretKeys: [new Uint8Array(32).fill(7)],
    suites,
    suite: suites.standard,
    groups: { 1: [0], 2: [0] },
    alterGenesis: (text) => withKeys(text, 'extensions', extensions),
    alterSettings: (text) => withKeys(text, 'consensus', { min_block_generation_time: '0' }),
    servers: (services) => {
      http = new HttpServer({ host: '127.0.0.1', port: 0 }, services)
      const listeners = [new WebSocketListener({ http }, services)]
      const system = { clock: systemClock, timers: systemTimers, random: systemRandom }
      return [new ChannelServer({ listeners }, { ...services, ...system }), http]
    },
    onFailure: (error) => {
      throw error
    },
  })[0]!.create()
  await node.start()
  const running = { url: `http://127.0.0.1:${http.port}`, stop: () => node.stop() }
  const members = membersAt(running, folder, Object.keys(accounts), ['bank', 'mill'])
  for (const [name, own] of Object.entries(accounts))
    for (const [key, account] of own) members.accounts.get(name)!.set(key, account)
  const cipher = await unlockWith('standard', utf8('123456'))
  return { members, folder, node, cipher }
}

/** The node and the services must have stopped. */
export function packed(
  folder: string,
  members: Members,
  extensions: Stored['extensions'],
): Uint8Array {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (path) => statSync(join(folder, path)).isFile() && !/\/LOG(\.old)?$/.test(path),
  )
  const stored: Stored = {
    extensions,
    accounts: Object.fromEntries(Array.from(members.accounts, ([name, own]) => [name, [...own]])),
    files: Object.fromEntries(paths.map((path) => [path, toHex(readFileSync(join(folder, path)))])),
  }
  return brotliCompressSync(JSON.stringify(stored))
}
