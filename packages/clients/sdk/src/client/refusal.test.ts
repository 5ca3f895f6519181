import { expect, it } from 'vitest'
import { RpcError } from '../errors.ts'
import { refusalOf } from './refusal.ts'

it.each(['TransactionEndsCppNodes', 'TransactionAdministersIndirectly'])(
  'tells %s from the other refusal with status 21',
  (name) => {
    const answer = new RpcError('getTransactionReceipt', -32_603, `${name}: why, txHash=0x01`)
    const { message, details } = refusalOf('0x01', answer)!
    expect([message.match(/Transaction\w+(?=:)/g), details.status]).toEqual([[name], 21])
  },
)
