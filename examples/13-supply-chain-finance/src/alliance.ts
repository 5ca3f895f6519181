// The organisations of alliance.sh, and a client for the node of each.
import { execFile, execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/privacy'
import {
  Client,
  Documents,
  generateAccount,
  httpTransport,
  NativeContract,
  type SigningAccount,
} from '@bcos-ts/sdk'

const NAMES = ['bank-a', 'bank-b', 'supplier', 'buyer', 'regulator']

export interface Party {
  readonly client: Client
  readonly account: SigningAccount
  readonly documents: Documents
  readonly hidden: NativeContract
}

export function startAlliance(): void {
  console.log('Starting five organisations, which takes a minute or two …')
  execFileSync('sh', [join(import.meta.dirname, '../alliance.sh')], { stdio: 'inherit' })
}

export function stopAlliance(): void {
  for (const script of NAMES.map((name) => join(name, 'stop_all.sh')))
    if (existsSync(script)) execFileSync('sh', [script])
}

/** An application on another machine gets its token from `bcos-ts token create`. */
export async function connect(name: string): Promise<Party> {
  const read = (file: string): string => readFileSync(join(name, 'node0', file), 'utf8').trim()
  const [, port] = /jsonrpc_listen_port=(\d+)/.exec(read('config.ini')) ?? []
  const transport = httpTransport({ url: `http://127.0.0.1:${port}`, token: read('local.token') })
  const client = new Client({ transport, groupId: 2 })
  const isReady = async () => (await new Documents({ client }).rules()).regulators !== undefined
  await until(`the group runs at ${name}`, () => isReady().catch(() => false))
  const user = { client, account: generateAccount(await client.suite()) }
  return {
    ...user,
    documents: new Documents(user),
    hidden: new NativeContract(user, HIDDEN_ASSET_ADDRESS),
  }
}

/** Also lets the new account write in the name of its organisation. */
export async function connectWriter(name: string): Promise<Party> {
  const party = await connect(name)
  await promisify(execFile)('bcos-ts', ['account', 'register', party.account.address, '-d', name])
  return party
}

export async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await holds()); tries++) {
    if (tries === 600) throw new Error(`waited two minutes until ${what}; run bcos-ts doctor`)
    await sleep(200)
  }
}

/** Each party asks its own node, which gets a block a moment after the sealers. */
export async function catchUp(party: Party, other: Party): Promise<void> {
  const height = await other.client.getBlockNumber()
  await until(
    'the node has all blocks',
    async () => (await party.client.getBlockNumber()) >= height,
  )
}
