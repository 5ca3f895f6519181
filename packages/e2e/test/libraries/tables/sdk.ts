import { setImmediate } from 'node:timers/promises'
import { toHex, utf8 } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { encodeCall, encodeErrorText } from '@bcos-ts/protocol/internal/abi'
import {
  accountFromFile,
  accountOf,
  Client,
  Contract,
  decodeContractError,
  decodeInput,
} from '@bcos-ts/sdk'
import { FIELDS, KEYS, SEVENS, transactionWith } from '../samples.ts'
import type { Table } from '../table.ts'

const SET = { type: 'function', name: 'set', inputs: [{ name: 'to', type: 'bytes' }] } as const
const account = accountOf(KEYS.secretKey, suite)

/** The requests of a call. Its arguments are overwritten while it waits for the node. */
function requestsOf(use: (client: Client) => Promise<unknown>): () => Promise<unknown> {
  const requests: unknown[] = []
  const request = async (method: string, params: unknown) => {
    await setImmediate()
    requests.push(params)
    return method === 'call' ? { status: '0x0', output: '0x', currentBlockNumber: '0x1' } : '0x1'
  }
  const transport = { request, close: async () => {} }
  const done = use(new Client({ transport, suite, chainId: 1, random: SEVENS }))
  return () => done.then(() => requests)
}

export const table: Table = {
  rows: [
    {
      name: 'accountOf',
      text: 'hex',
      runs: 1,
      bytes: (random) => [random(32)],
      call: (key) => {
        const own = accountOf(key, suite)
        return () => own.sign(FIELDS).raw
      },
    },
    {
      name: 'accountFromFile',
      runs: 1,
      bytes: (random) => [utf8(toHex(random(32)))],
      call: (file) => accountFromFile(file).address,
    },
    {
      name: 'decodeInput',
      bytes: (random) => [encodeCall(SET, [random(9)], suite)],
      call: (input) => decodeInput([SET], input, suite),
    },
    {
      name: 'decodeContractError',
      bytes: (random) => [encodeErrorText(random(9), suite)],
      call: (output) => decodeContractError([], output, suite),
    },
    {
      name: 'Client.submit',
      runs: 1,
      optional: [1],
      bytes: (random) => [random(9), random(9)],
      call: (data, extraData) =>
        requestsOf((client) => client.submit(account, { data, extraData })),
    },
    {
      name: 'Client.sendRawTransaction',
      text: 'hex',
      bytes: (random) => [transactionWith(random(9)).raw],
      call: (raw) => requestsOf((client) => client.sendRawTransaction(raw)),
    },
    {
      name: 'Client.call',
      bytes: (random) => [random(9)],
      call: (data) => requestsOf((client) => client.call(FIELDS.to, FIELDS.to, data)),
    },
    {
      name: 'Contract.call',
      text: 'hex',
      bytes: (random) => [random(9)],
      call: (value) =>
        requestsOf((client) => new Contract(FIELDS.to, { client, abi: [SET] }).call('set', value)),
    },
  ],
  withoutRow: {
    'It passes the bytes to `decodePkcs12` of the package crypto.': ['accountFromPkcs12'],
  },
}
