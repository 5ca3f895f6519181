/** Writes a fixture for `stored-members.test.ts`: node --conditions=@bcos-ts/source programs/record-members.ts FILE */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, SECOND_GROUP as toGroup } from '@bcos-ts/fixtures/service/members'
import { interruptedAfter } from '@bcos-ts/fixtures/service/run-command'
import { write } from '@bcos-ts/fixtures/service/set-up'
import {
  extensionsOf,
  extensionsOfNewGroup,
  genesisKeysOf,
} from '@bcos-ts/protocol/internal/groups'
import { ServiceClient } from '../src/internal.ts'
import { CLEARED, LISTS, packed, PEOPLE, PREPAYMENT, start } from '../test/stored-members.ts'
import { TwoGroups } from '../test/transfer-support.ts'

const file = process.argv[2]
if (file === undefined)
  throw new Error('Name the file, such as test/fixtures/members-0.6.0.json.br.')

const extensions = genesisKeysOf(extensionsOfNewGroup(extensionsOf({ hasHiddenSettlement: true })))
const accounts = { bank: [], shop: [], mill: [], spy: [] }
const { members, folder, node, cipher } = await start({ extensions, accounts, files: {} })
const ofNode = join(members.initOf('shop').folder, 'node0')
const keys = 'key_manager_ip=127.0.0.1\nkey_manager_port=0\ncipher_data_key=00'
mkdirSync(ofNode)
writeFileSync(
  join(ofNode, 'config.ini'),
  `[storage_security]\nenable=true\n${keys}\nmember_key_id=${cipher.id}\n`,
)

const all = new TwoGroups(members)
await all.showKeys()
await write(all.of.spy, 'createAsset', { name: 'second', decimals: 0, isPublic: true })
const asset = await all.createAsset({ isPublic: false })
for (const name of ['spy', 'bank'] as const)
  await write(all.of[name], 'openAccount', { name: 'main', asset })
await write(all.of.bank, 'linkAsset', { asset, toGroup, limit: '500' })
await all.inSecond('bank', 'linkAsset', { asset, toGroup: group, limit: '500' })
await all.fund(asset, 400)
const transfer = { to: 'mill', toGroup, asset, amount: '30', reference: 'Order 17' }
await all.end((await write(all.of.shop, 'transfer', transfer)).result?.transfer ?? '')
await all.end(await all.order(asset, 5, 'mill/payroll'))
await all.stopBank()
await all.order(asset, 40)

const shop = new ServiceClient(all.of.shop.gateway, PEOPLE[0]!)
const store = (name: keyof typeof LISTS, wait: number) =>
  shop.call('payList', { group, name, asset, content: btoa(LISTS[name]), wait }, { key: name })
await store('paid', 60)
await write(all.of.spy, 'pay', { ...PREPAYMENT, asset })
const cleared = await write(all.of.spy, 'pay', { ...CLEARED, asset })
await all.of.spy.call('clearPrepayment', { group, id: cleared.id }, { key: cleared.id })
const rule = { group, people: ['ann', 'bo'], limits: [{ asset, amount: '100' }] }
await all.of.shop.call('setApprovalRule', rule, { key: 'rule', knownActors: PEOPLE })
await store('waiting', 0)
let hasStopped = false
const begin = () => store('begun', 0).then(() => until('the services stop', () => hasStopped))
await interruptedAfter(1, 'begun', begin, async () => {
  await Promise.all(Object.values(all.of).map(({ gateway }) => gateway.close()))
  hasStopped = true
})
await members.client.close()
await node.stop()
writeFileSync(file, packed(folder, members, extensions), { flag: 'wx' })
rmSync(folder, { recursive: true })
