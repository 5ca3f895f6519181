import { to0x } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { expect, it } from 'vitest'
import { Client } from '../client/client.ts'
import { RpcError } from '../errors.ts'
import { Audit } from './audit.ts'

const TOKEN = `0x${'a'.repeat(40)}`
const THREE_DECIMALS = { status: '0x0', output: to0x(encodeAbi(['uint8'], [3n])) }
const failure = (text: string) => new RpcError('call', -32_603, `INTERNAL_ERROR: ${text}`)

function auditWith(answer: () => object): Audit {
  const request = async (): Promise<unknown> => {
    const given = answer()
    if (given instanceof Error) throw given
    return { currentBlockNumber: '0x1', ...given }
  }
  const transport = { request, close: async () => {} }
  return new Audit(new Client({ transport, suite: standardSuite }))
}

it('guesses no decimals while the node fails, and asks again', async () => {
  let answer: object = failure('the group restarts')
  const audit = auditWith(() => answer)
  await expect(audit.token(TOKEN)).rejects.toMatchObject({ code: 'SDK_RPC_ERROR' })
  answer = THREE_DECIMALS
  expect(await audit.token(TOKEN)).toMatchObject({ decimals: 3 })
})

it.each([
  ['is frozen', { status: '0x1e', output: '0x' }],
  ['never answers', failure('the call was cancelled after 8 s, the limit of this node')],
])('says that the decimals are unknown if a token %s', async (_, answer) => {
  expect(await auditWith(() => answer).token(TOKEN)).toMatchObject({ hasUnknownDecimals: true })
})

it('counts whole units of a token without the function decimals', async () => {
  const audit = auditWith(() => ({ status: '0x16', output: '0x' }))
  expect(await audit.token(TOKEN)).toEqual({ name: '', symbol: '', decimals: 0 })
})
