import { recordOf } from '@bcos-ts/common/internal'
import { type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { write } from '@bcos-ts/fixtures/service/set-up'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { Connection } from '../src/chain/connection.ts'
import type { Group } from '../src/chain/group.ts'
import { findShared } from '../src/chain/shipped.ts'

let members: Members
const connections: Connection[] = []

/** The group as a further process of the bank sees it. All its requests pass through `relay`. */
function groupOf(
  relay = (_method: string, send: () => Promise<unknown>) => send(),
): Promise<Group> {
  const transport = {
    request: (method: string, params: readonly unknown[]) =>
      relay(method, () => members.client.transport.request(method, params)),
    close: async () => {},
  }
  const connection = new Connection({ ...members.initOf('bank'), parts: { transport } }, 'http')
  connections.push(connection)
  return connection.group(1)
}

beforeAll(async () => {
  members = await startMembers(['bank'])
  await write(members.open('bank'), 'createAsset', { name: 'cny', decimals: 0 })
})
afterAll(async () => {
  await Promise.all(connections.map((one) => one.close()))
  await members.stop()
})

it('opens a hidden account that the agent opens at the same time', async () => {
  const agent = await groupOf()
  const account = await agent.writer('main')
  const command = await groupOf(async (method, send) => {
    if (method === 'sendRawTransaction') await agent.open('cny', account)
    return send()
  })
  expect(await command.open('cny', account)).toEqual(await agent.keys.firstViewingKey())
  await expect(command.open('missing', account)).rejects.toMatchObject({
    code: 'SDK_TRANSACTION_FAILED',
  })
})

it('looks for a shared contract while the index is behind for a moment', async () => {
  const lags = [{ indexedBlock: 0 }]
  const group = await groupOf(async (method, send) =>
    method === 'getIndexStatus' ? { ...recordOf(await send()), ...lags.pop() } : send(),
  )
  expect([await findShared(group, 'Receivables'), lags]).toEqual([undefined, []])
})
