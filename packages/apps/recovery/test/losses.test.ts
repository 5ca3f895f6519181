// @module-tag system
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { findRclone, startObjectServer } from '@bcos-ts/fixtures/chain-data/object-server'
import { afterAll, afterEach, expect, it, vi } from 'vitest'
import { planBackups, startBackups } from '../src/index.ts'
import { ACCOUNT, Member } from './member.ts'

const member = await Member.create('guomi')
const KEYS = ['gmcert/gmca.key', 'node0/conf/gmnode.key', 'keys/viewing.pem', ACCOUNT]
const keys = KEYS.map((path) => member.read(path))

const LOSSES: Readonly<Record<string, () => void>> = {
  'the machine': () => rmSync(member.machine, { recursive: true }),
  'the node key': () => member.remove('node0/conf/gmnode.key'),
  'the root key': () => member.write('gmcert/gmca.key', ''),
  'the keys of money': () => {
    member.remove('../account')
    member.write('keys/viewing.pem', 'overwritten')
  },
  'the data': () => member.remove('node0/data'),
  'the key of documents': () => member.write('node0/conf/documents.1.key', 'f'.repeat(64)),
}
const names = Object.keys(LOSSES)

afterEach(() => {
  vi.unstubAllEnvs()
  member.reset()
})
afterAll(() => member.dispose())

async function stateOf() {
  return {
    keys: KEYS.map((path) => member.read(path)),
    height: await member.height(),
    document: await member.document(1),
  }
}

const WHOLE = { keys, height: 1, document: 'the first invoice' }

// Together, these sequences contain each loss directly after each other one, and after itself.
it.each(names)('survives the loss of %s before and after others', async (first) => {
  const later = names.slice(names.indexOf(first) + 1)
  for (const loss of [first, first, ...later.flatMap((other) => [other, first])]) {
    LOSSES[loss]?.()
    member.clock.advance(86_400_000)
    // The agent may make a backup of the damaged folder before anybody notices.
    if (loss !== 'the machine') await member.backUp().catch(() => {})
    await member.recover()
    expect({ loss, ...(await stateOf()) }).toEqual({ loss, ...WHOLE })
    await member.backUp()
  }
})

const rclone = findRclone()
const note =
  rclone === undefined
    ? ' (skipped: needs rclone 1.65 or newer: install it from rclone.org or conda-forge)'
    : ''

it.skipIf(rclone === undefined)(
  `uses a bucket, whose credentials the agent keeps${note}`,
  async () => {
    const server = await startObjectServer(rclone!, join(member.root, 'bucket'))
    const signIn = (): void =>
      Object.entries(server.environment).forEach(([name, value]) => vi.stubEnv(name, value))
    try {
      signIn()
      const owner = { folder: member.folder, name: 'bank', suite: 'guomi' } as const
      await startBackups(
        await planBackups(owner, { destination: `${server.address}/members/` }),
        member.clock,
      )
      vi.unstubAllEnvs()
      await member.backUp()
      rmSync(member.machine, { recursive: true })
      signIn()
      expect((await member.recover()).destination).toContain(server.address)
      expect(await stateOf()).toEqual(WHOLE)
    } finally {
      await server.stop()
    }
  },
)
