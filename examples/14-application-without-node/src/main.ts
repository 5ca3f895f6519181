// Founds a ledger of four processes, kills one, and adds a fifth.
import { type ChildProcess, fork } from 'node:child_process'
import { randomBytes, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { createAuthority, issueIdentity, publicKeyOf } from '@bcos-ts/network/peer'
import { compileText } from '@bcos-ts/solidity'
import { addressOf, openLedger } from './ledger.ts'
import type { Requests } from './member.ts'

const alice = suite.keyPair(randomBytes(32))
const bob = addressOf(suite.keyPair(randomBytes(32)).publicKey)
const source = readFileSync(new URL('Points.sol', import.meta.url), 'utf8')
const { abi, code } = compileText(source, 'Points', 'standard')
const artifact = { abi, bytecode: Buffer.from(code).toString('hex') }
const genesis = { name: randomUUID(), artifact, owner: addressOf(alice.publicKey) }

// Members that do not trust each other make their own keys, with createPeerKeys and certifyPeer.
const authority = createAuthority()
const identities = [0, 1, 2, 3, 4].map(() => issueIdentity(authority))
const founders = identities.slice(0, 4).map((one) => Buffer.from(publicKeyOf(one)).toString('hex'))
const folder = mkdtempSync(`${tmpdir()}/ledger-`)
const running = new Map<number, { child: ChildProcess; address: string }>()

async function start(member: number): Promise<void> {
  const settings = { identity: identities[member], founders, genesis }
  writeFileSync(`${folder}/${member}.json`, JSON.stringify(settings), { mode: 0o600 })
  const args = [`${folder}/${member}`, ...[...running.values()].map(({ address }) => address)]
  const child = fork(new URL('member.ts', import.meta.url), args, { serialization: 'advanced' })
  running.set(member, { child, address: (await once(child, 'message'))[0].result })
}

async function kill(member: number): Promise<void> {
  const { child } = running.get(member)!
  running.delete(member)
  child.kill('SIGKILL')
  await once(child, 'exit')
}

async function ask(member: number, name: keyof Requests, argument?: unknown) {
  const { child } = running.get(member)!
  child.send([name, argument])
  return (await once(child, 'message'))[0].result
}

const wallet = openLedger(genesis)
const payment = (nonce: number) =>
  wallet.sign(alice, nonce, wallet.points.encode('transfer', [bob, 5]))

async function report(event: string): Promise<void> {
  const balances = []
  for (const member of running.keys()) balances.push(await ask(member, 'balanceOf', bob))
  console.log(`${event}: Bob has ${balances.join(', ')}`)
}

for (const member of [0, 1, 2, 3]) await start(member)
for (let nonce = 0; nonce < 12; nonce++) await ask(nonce % 4, 'order', payment(nonce))
await report('12 payments of 5 points')
await ask(1, 'order', payment(0))
await report('a member repeats one')

await kill(3)
for (let nonce = 12; nonce < 24; nonce++) await ask(0, 'order', payment(nonce))
await report('member 3 is killed, and 12 payments follow')
await start(3)
await report('member 3 returns')

await start(4)
for (const voter of [0, 1, 2]) await ask(voter, 'addMember', publicKeyOf(identities[4]!))
await ask(4, 'order', payment(24))
await report('three members vote for a fifth, which orders a payment')

for (const member of running.keys()) await kill(member)
rmSync(folder, { recursive: true })
