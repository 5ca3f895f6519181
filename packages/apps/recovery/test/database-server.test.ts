// @module-tag system
import { join } from 'node:path'
import { startServer, useDatabase, whyNoServer } from '@bcos-ts/fixtures/node/use-database'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Member } from './member.ts'

const reason = whyNoServer('postgres')
const note = reason === undefined ? '' : ` (skipped: ${reason})`

describe.skipIf(reason !== undefined)(`a member on a database server${note}`, () => {
  it('gets its blocks back when its database does not exist', async () => {
    const server = await startServer('postgres')
    onTestFinished(() => server.dispose())
    const member = await Member.create('standard')
    onTestFinished(() => member.dispose())
    const node = join(member.folder, 'node0')
    useDatabase(node, 'postgres', { ...server, password: 'wrong' })
    await expect(member.recover()).rejects.toThrow(/check db_username and the password/)
    useDatabase(node, 'postgres', server)
    await member.recover()
    expect(await member.height()).toBe(1)
  })
})
