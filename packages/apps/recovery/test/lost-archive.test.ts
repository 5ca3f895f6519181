// @module-tag system
import { join } from 'node:path'
import { archiveGroup } from '@bcos-ts/chain-data/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { expect, it, onTestFinished } from 'vitest'
import { Member } from './member.ts'

it('gets archived blocks back, but gives up no later block for them', async () => {
  const member = await Member.create('standard')
  onTestFinished(() => member.dispose())
  await member.addBlock()
  const [file, to] = ['node0/conf/group.1.ini', join(member.folder, 'old')]
  member.write(file, withKeys(member.read(file), 'storage', { archive: to }))
  await archiveGroup({ ...(await member.open()).node.group(1), before: 2, to })
  await member.recover()
  expect(await member.height()).toBe(2)

  member.remove('old')
  await expect(member.recover()).rejects.toThrow(
    /lacks block 1, and the backup lacks the blocks after 1/,
  )
  await member.backUp()
  await member.recover()
  expect([await member.height(), await (await member.open()).source.canRead(1, 1)]).toEqual([
    2,
    true,
  ])
})
