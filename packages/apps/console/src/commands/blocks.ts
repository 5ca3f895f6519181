/**
 * Commands for blocks, transactions and receipts.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import type { Client, TransactionReceipt } from '@bcos-ts/sdk'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { NotFoundError } from '../errors.ts'
import { json, type Output, toJson, value } from '../output.ts'
import type { Parameter } from '../parameter.ts'

const BLOCK_HASH: Parameter = { name: 'blockHash', kind: 'hash', help: 'hash of the block' }
const BLOCK_NUMBER: Parameter = {
  name: 'blockNumber',
  kind: 'number',
  help: 'number of the block, starting at 0',
}
const TRANSACTION_HASH: Parameter = {
  name: 'transactionHash',
  kind: 'hash',
  help: 'hash of the transaction',
}
const INDEX: Parameter = {
  name: 'index',
  kind: 'number',
  help: 'position of the transaction in the block, starting at 0',
}
const FULL: Parameter = {
  name: 'fullTransactions',
  kind: 'boolean',
  help: 'true: show complete transactions; false: show their hashes (default)',
  isOptional: true,
}
const SIGNATURES: Parameter = {
  name: 'signatures',
  kind: 'boolean',
  help: 'true: also show the signatures of the sealers (default: false)',
  isOptional: true,
}
const FROM: Parameter = {
  name: 'from',
  kind: 'number',
  help: 'position of the first receipt (default: 0)',
  isOptional: true,
}
const COUNT: Parameter = {
  name: 'count',
  kind: 'name',
  help: 'number of receipts, or -1 for all (default: -1)',
  isOptional: true,
}

const HASH_EXAMPLE = '0x10bfdc1e97901ed22cc18a126d3ebb8125717c2438f61d84602f997959c631fa'

/** Each command sends the JSON-RPC method of its name. */
function command(
  method: string,
  summary: string,
  parameters: readonly Parameter[],
  example: string,
): ConsoleCommand {
  return {
    name: method,
    theme: 'blocks and transactions',
    summary,
    parameters,
    example: `${method} ${example}`,
    run: async (session, args) => {
      const params = parameters.flatMap((parameter) => paramsOf(parameter, args))
      const answer = await session.ask(method, ...params)
      if (method === 'getBlockHashByNumber') return value(String(answer))
      // Nodes return null for unknown hashes.
      if (answer !== null || !parameters.includes(TRANSACTION_HASH)) return json(toJson(answer))
      throw new NotFoundError(
        `transaction ${args.get('transactionHash')}`,
        'it may still wait for its block, or belong to another group',
      )
    },
  }
}

/** An argument in the form of JSON-RPC. */
function paramsOf(parameter: Parameter, args: Arguments): readonly unknown[] {
  const { name, kind } = parameter
  if (parameter === FROM) return [String(args.optionalNumber(name, 0))]
  // The count is followed by the flag that asks for compressed receipts.
  if (parameter === COUNT) return [args.optional(name) ?? '-1', false]
  if (kind === 'number') return [`0x${args.number(name).toString(16)}`]
  return [kind === 'boolean' ? args.flag(name) : args.get(name)]
}

const RESEND: ConsoleCommand = {
  name: 'resendTransaction',
  theme: 'blocks and transactions',
  summary: 'send a transaction with an unknown outcome again; it is executed at most once',
  parameters: [
    { name: 'signedBytes', kind: 'name', help: 'the bytes, or the hash that the error has shown' },
  ],
  example: 'resendTransaction 0xf8d3a003…',
  run: async ({ client, unsettled }, args) =>
    outcome(client, await client.resend(unsettled.bytesOf(args.get('signedBytes')))),
}

const REPLACE: ConsoleCommand = {
  name: 'replaceTransaction',
  theme: 'blocks and transactions',
  summary: 'sign a refused or dropped transaction again with its nonce; at most one is executed',
  parameters: RESEND.parameters,
  example: 'replaceTransaction 0xf8d3a003…',
  run: async (session, args) => {
    const { client, account } = await session.user()
    return outcome(
      client,
      await client.replace(account, session.unsettled.bytesOf(args.get('signedBytes'))),
    )
  },
}

async function outcome(client: Client, receipt: TransactionReceipt): Promise<Output> {
  const { transactionHash, blockNumber, contractAddress, output } =
    await client.requireSuccess(receipt)
  return json({ transactionHash, blockNumber, contractAddress, output: to0x(output) })
}

export const BLOCK_COMMANDS: readonly ConsoleCommand[] = [
  command('getBlockByHash', 'show a block by its hash', [BLOCK_HASH, FULL], HASH_EXAMPLE),
  command('getBlockByNumber', 'show a block by its number', [BLOCK_NUMBER, FULL], '1 true'),
  command(
    'getBlockHeaderByHash',
    'show the header of a block by its hash',
    [BLOCK_HASH, SIGNATURES],
    HASH_EXAMPLE,
  ),
  command(
    'getBlockHeaderByNumber',
    'show the header of a block by its number',
    [BLOCK_NUMBER, SIGNATURES],
    '1 true',
  ),
  command('getBlockHashByNumber', 'show the hash of a block', [BLOCK_NUMBER], '1'),
  command(
    'getTransactionByHash',
    'show a transaction by its hash',
    [TRANSACTION_HASH],
    HASH_EXAMPLE,
  ),
  command(
    'getTransactionByBlockHashAndIndex',
    'show a transaction by the hash of its block and its position',
    [BLOCK_HASH, INDEX],
    `${HASH_EXAMPLE} 0`,
  ),
  command(
    'getTransactionByBlockNumberAndIndex',
    'show a transaction by the number of its block and its position',
    [BLOCK_NUMBER, INDEX],
    '1 0',
  ),
  command(
    'getTransactionReceipt',
    'show the receipt of a transaction',
    [TRANSACTION_HASH],
    HASH_EXAMPLE,
  ),
  command(
    'getTransactionByHashWithProof',
    'show a transaction with the proof that it is in its block',
    [TRANSACTION_HASH],
    HASH_EXAMPLE,
  ),
  command(
    'getTransactionReceiptByHashWithProof',
    'show a receipt with the proof that it is in its block',
    [TRANSACTION_HASH],
    HASH_EXAMPLE,
  ),
  command(
    'getBatchReceiptsByBlockNumberAndRange',
    'show receipts of a block by its number',
    [BLOCK_NUMBER, FROM, COUNT],
    '1 0 -1',
  ),
  command(
    'getBatchReceiptsByBlockHashAndRange',
    'show receipts of a block by its hash',
    [BLOCK_HASH, FROM, COUNT],
    `${HASH_EXAMPLE} 0 10`,
  ),
  RESEND,
  REPLACE,
]
