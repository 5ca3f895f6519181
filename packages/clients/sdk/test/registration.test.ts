import { standardSuite } from '@bcos-ts/crypto'
import { expect, it } from 'vitest'
import {
  addressOf,
  Cns,
  Contract,
  generateAccount,
  publishedDescription,
  registerContract,
} from '../src/index.ts'
import { NOTES_ABI, notesCode, setup } from './support.ts'

const abi = NOTES_ABI
const account = generateAccount(standardSuite)

it('a deployment publishes only what it is asked to', async () => {
  const { client } = await setup()
  await Contract.deploy({ client, account, abi }, notesCode())
  const publish = { name: '票据', source: { main: 'Notes.sol' } }
  await Contract.deploy({ client, account, abi }, notesCode(), [], { publish })
  const [plain, published] = await Promise.all(
    [1, 2].map((block) => client.getTransactionByBlockNumberAndIndex(block, 0)),
  )
  expect(plain?.extraData).toHaveLength(0)
  const transactionHash = published?.hash ?? ''
  expect(await publishedDescription(client, { transactionHash })).toEqual({ ...publish, abi })
  await expect(
    Contract.deploy({ client, account, abi }, notesCode(), [], { publish: { name: '' } }),
  ).rejects.toMatchObject({ code: 'PROTOCOL_INVALID_ABI' })
})

it('a contract is registered later, and again, and Java consoles find it in the CNS', async () => {
  const { client } = await setup()
  const user = { client, account }
  const address = addressOf(await Contract.deploy({ ...user, abi }, notesCode()))
  await registerContract(user, { address, name: 'Notes', abi: [] })
  const { code, receipt } = await registerContract(user, { address, name: 'Notes', abi })
  expect(code).toBe(1)
  expect(await publishedDescription(client, receipt)).toEqual({ name: 'Notes', abi })
  const entries = await new Cns(user).selectByName('Notes')
  expect(entries.at(-1)).toMatchObject({ address, abi: JSON.stringify(abi) })
  await expect(
    registerContract(user, { address: account.address, name: 'Nobody', abi }),
  ).rejects.toThrow('has no contract at')
})
