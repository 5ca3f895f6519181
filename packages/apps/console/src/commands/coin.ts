/**
 * Commands for the coin and the gas price of a group with the extension `ethereum`.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { type AbiValue, decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { resultCodeMessage, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { assertPayable, formatAmount, parseAmount } from '@bcos-ts/sdk/internal'
import type { Arguments } from '../arguments.ts'
import type { ConsoleCommand } from '../command.ts'
import { ArgumentError, ConsoleStateError } from '../errors.ts'
import { resultOutput, voteOutput } from '../native.ts'
import { json, message, type Output } from '../output.ts'
import type { Parameter } from '../parameter.ts'
import type { Session } from '../session.ts'
import { ACCOUNT, ACCOUNT_EXAMPLE } from './shared.ts'

const DECIMALS = 18
const UNITS: Readonly<Record<string, number>> = { wei: 0, gwei: 9 }
const AMOUNT: Parameter = {
  name: 'amount',
  kind: 'name',
  help: 'coins of 10^18 wei, such as 2.5; or 3gwei, or 1000wei',
}
const PRICE: Parameter = {
  name: 'price',
  kind: 'name',
  help: 'wei for one gas, or such as 3gwei; 0 makes gas free',
}
const BY_VOTE =
  'The committee decides by vote. In a closed group the sealers do, with accounts that may vote.'

/** Never rounds. */
function weiOf(command: string, args: Arguments, { name, help }: Parameter): bigint {
  const [, number = '', unit = ''] = /^(.*?)(g?wei)?$/.exec(args.get(name).toLowerCase()) ?? []
  const decimals = UNITS[unit] ?? (name === PRICE.name ? 0 : DECIMALS)
  const wei = parseAmount(number, decimals)
  if (wei !== undefined && wei < 2n ** 256n && wei === parseAmount(number, decimals, 'up'))
    return wei
  throw new ArgumentError(command, name, `it takes ${help}. A wei cannot be divided`)
}

async function assertCoin({ client }: Session): Promise<void> {
  if ((await client.getEthereumChainId()) !== undefined) return
  throw new ConsoleStateError(
    `group ${client.groupId}`,
    'it has no coin, because it lacks the extension ethereum; see bcos-ts extension --help',
  )
}

async function read(session: Session, name: string, type = 'uint256') {
  const { client } = session
  await assertCoin(session)
  const output = await client.read(
    ZERO_ADDRESS,
    BALANCES_ADDRESS,
    selectorOf(`${name}()`, await client.suite()),
  )
  return decodeAbi([type], output)[0]
}

/** `values` by type. */
async function write(session: Session, name: string, values: Readonly<Record<string, AbiValue>>) {
  await assertCoin(session)
  const isOwn = name === 'mint' || name === 'burn'
  const { client, account } = await (isOwn ? session.user() : session.administrator())
  const types = Object.keys(values)
  const data = concatBytes(
    selectorOf(`${name}(${types.join()})`, account.suite),
    encodeAbi(types, Object.values(values)),
  )
  const receipt = await client.send(account, { to: BALANCES_ADDRESS, data })
  const code = receipt.output.length === 0 ? 0 : Number(decodeAbi(['int256'], receipt.output)[0])
  return { receipt, code, message: resultCodeMessage(code) }
}

function coinsOutput(amount: unknown): Output {
  const wei = String(BigInt(String(amount)))
  const coins = formatAmount(wei, DECIMALS)
  return message(`${coins} (${wei} wei)`, { coins, wei })
}

function minter(name: 'grantMinter' | 'revokeMinter', summary: string): ConsoleCommand {
  return {
    name,
    theme: 'coin',
    summary,
    parameters: [ACCOUNT],
    details: BY_VOTE,
    example: `${name} ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) =>
      voteOutput(name, await write(session, name, { address: args.get('account') })),
  }
}

export const COIN_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'getBalance',
    theme: 'coin',
    summary: 'show the coins of an account',
    parameters: [{ ...ACCOUNT, help: 'address of the account (default: yours)', isOptional: true }],
    example: `getBalance ${ACCOUNT_EXAMPLE}`,
    run: async (session, args) => {
      await assertCoin(session)
      const account = args.optional('account') ?? `0x${(await session.user()).account.address}`
      return coinsOutput(await session.client.getBalance(account))
    },
  },
  {
    name: 'getTotalSupply',
    theme: 'coin',
    summary: 'show the coins of the genesis, plus those minted, minus those burnt with burn',
    parameters: [],
    example: 'getTotalSupply',
    run: async (session) => coinsOutput(await read(session, 'totalSupply')),
  },
  {
    name: 'mint',
    theme: 'coin',
    summary: 'create coins for an account, as a minter',
    parameters: [ACCOUNT, AMOUNT],
    example: `mint ${ACCOUNT_EXAMPLE} 2.5`,
    run: async (session, args) => {
      const wei = weiOf('mint', args, AMOUNT)
      await assertPayable(session.client, args.get('account'))
      return resultOutput(
        'mint',
        await write(session, 'mint', { address: args.get('account'), uint256: wei }),
        { wei: String(wei) },
      )
    },
  },
  {
    name: 'burn',
    theme: 'coin',
    summary: 'destroy coins of your account',
    parameters: [AMOUNT],
    example: 'burn 2.5',
    run: async (session, args) => {
      const wei = weiOf('burn', args, AMOUNT)
      return resultOutput('burn', await write(session, 'burn', { uint256: wei }), {
        wei: String(wei),
      })
    },
  },
  minter('grantMinter', 'vote to let an account mint'),
  minter('revokeMinter', 'vote to remove a minter'),
  {
    name: 'listMinters',
    theme: 'coin',
    summary: 'list the accounts that can mint',
    parameters: [],
    example: 'listMinters',
    run: async (session) => {
      const minters = await read(session, 'listMinters', 'address[]')
      return json(Array.isArray(minters) ? minters.map(String) : [])
    },
  },
  {
    name: 'getGasPrice',
    theme: 'coin',
    summary: 'show the price of one gas',
    parameters: [],
    example: 'getGasPrice',
    run: async (session) => {
      const wei = String(await read(session, 'gasPrice'))
      return message(`${wei} wei`, { wei })
    },
  },
  {
    name: 'setGasPrice',
    theme: 'coin',
    summary: 'vote on the price of one gas',
    parameters: [PRICE],
    details: `${BY_VOTE} From the next block on, accounts without coins cannot send.`,
    example: 'setGasPrice 1gwei',
    run: async (session, args) =>
      voteOutput(
        'setGasPrice',
        await write(session, 'setGasPrice', { uint256: weiOf('setGasPrice', args, PRICE) }),
      ),
  },
]
