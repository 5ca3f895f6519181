/**
 * Decodes transactions with the ABI of their contract.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import {
  type AbiItem,
  decodeAbi,
  type DecodedAbiValue,
  decodeResult,
  signatureOf,
} from '@bcos-ts/protocol/abi'
import {
  decodeContractError,
  decodeInput,
  nativeAbi,
  type TransactionReceipt,
} from '@bcos-ts/sdk/internal'
import { type CompiledContract, linkCode } from '@bcos-ts/solidity'
import { decodedToJson, namedJson } from '../abi-value.ts'
import type { ConsoleCommand } from '../command.ts'
import { ConsoleStateError, NotFoundError } from '../errors.ts'
import { eventsToJson } from '../event-json.ts'
import { fields, type Json, type Output } from '../output.ts'
import type { Session } from '../session.ts'
import { abiOf, CONTRACT, publishedAbi } from './contracts.ts'

type Field = readonly [name: string, value: Json]

const ADDRESS_BYTES = 20
const NO_ADDRESS = /^0x0*$/

async function decodeTransaction(
  session: Session,
  hash: string,
  contract: string | undefined,
): Promise<Output> {
  const receipt = await session.client.getTransactionReceipt(hash)
  if (receipt === undefined) {
    throw new NotFoundError(
      `transaction ${hash}`,
      'it may still wait for its block, or belong to another group',
    )
  }
  const isDeployment = NO_ADDRESS.test(receipt.to)
  const address = isDeployment ? receipt.contractAddress : receipt.to
  const abi = await abiFor(session, contract, address)
  const asked = isDeployment
    ? await deploymentFields(session, contract ?? (await nameAt(session, address)), receipt)
    : await callFields(session, abi, receipt)
  return fields([
    ['block number', receipt.blockNumber],
    ['from', receipt.from],
    [isDeployment ? 'deployed contract' : 'contract', address],
    ...asked,
    ['gas used', receipt.gasUsed.toString()],
    ...(await outcomeFields(session, { abi, address }, receipt)),
  ])
}

/** The ABI of the named contract, otherwise that of the deployment, otherwise that of a native or a published contract. */
async function abiFor(
  session: Session,
  contract: string | undefined,
  address: string,
): Promise<readonly AbiItem[]> {
  if (contract !== undefined) return abiOf(session, contract, address)
  const deployed = await session.deployments.abi(await session.chainGroup(), address)
  const abi = deployed ?? nativeAbi(address) ?? (await publishedAbi(session, address))
  if (abi !== undefined) return abi
  throw new ConsoleStateError(
    address,
    'this console has not deployed the contract, and nobody has published it; add its name after the hash, as in decodeTransaction HASH HelloWorld',
  )
}

async function nameAt(session: Session, address: string): Promise<string | undefined> {
  const all = await session.deployments.list(await session.chainGroup())
  return all.find((one) => one.address === address)?.name
}

async function callFields(
  session: Session,
  abi: readonly AbiItem[],
  { input, output, status }: TransactionReceipt,
): Promise<readonly Field[]> {
  const decoded = decodeInput(abi, input, await session.suite())
  const item = abi.find((one) => one.type === 'function' && signatureOf(one) === decoded?.signature)
  if (decoded === undefined || item === undefined) {
    const known = abi.filter(({ type }) => type === 'function').map(signatureOf)
    throw new ConsoleStateError(
      'input',
      `its first four bytes are of no function of this contract, which has ${known.join(', ')}; name another contract after the hash`,
    )
  }
  const results = status === 0 ? decodeResult(item, output) : []
  return [
    ['function', decoded.signature],
    ['arguments', argumentsJson(item, decoded.values)],
    ['Return values', decodedToJson(item.outputs ?? [], results)],
  ]
}

function argumentsJson({ inputs = [] }: AbiItem, values: readonly DecodedAbiValue[]): Json {
  return Object.fromEntries(
    values.map((value, index) => [
      inputs[index]?.name || String(index),
      namedJson(inputs[index], value),
    ]),
  )
}

/** Constructor arguments follow the code. They are found when the source compiles to the same code. */
async function deploymentFields(
  session: Session,
  contract: string | undefined,
  { input }: TransactionReceipt,
): Promise<readonly Field[]> {
  if (contract === undefined) return []
  const compiled = await session.findContract(contract)
  const constructor = compiled.abi.find(({ type }) => type === 'constructor')
  if (constructor?.inputs === undefined || constructor.inputs.length === 0) return []
  if (!beginsWith(input, compiled)) {
    return [['arguments', 'not known: the source makes another code now']]
  }
  const values = decodeAbi(constructor.inputs, input.subarray(compiled.code.length))
  return [['arguments', argumentsJson(constructor, values)]]
}

function beginsWith(input: Uint8Array, compiled: CompiledContract): boolean {
  const { code, libraries = [] } = compiled
  if (input.length < code.length) return false
  const addresses = libraries.map(({ positions: [first = 0] }) =>
    input.slice(first, first + ADDRESS_BYTES),
  )
  return equalBytes(input.subarray(0, code.length), linkCode(compiled, addresses))
}

async function outcomeFields(
  session: Session,
  { abi, address }: { readonly abi: readonly AbiItem[]; readonly address: string },
  { status, statusMessage, output, logs }: TransactionReceipt,
): Promise<readonly Field[]> {
  const suite = await session.suite()
  const shown = `0x${status.toString(16)}`
  if (status === 0) {
    return [
      ['transaction status', shown],
      ['Event logs', eventsToJson({ abi, address }, logs, suite)],
    ]
  }
  const error = decodeContractError([...abi, ...(await session.knownErrors())], output, suite)
  return [
    ['transaction status', `${shown} (${statusMessage})`],
    ...(error === undefined ? [] : [['error', error.text] as const]),
  ]
}

export const DECODE_COMMANDS: readonly ConsoleCommand[] = [
  {
    name: 'decodeTransaction',
    theme: 'blocks and transactions',
    summary: 'decode the input and the result of a transaction with the ABI of its contract',
    parameters: [
      { name: 'transactionHash', kind: 'hash', help: 'hash of the transaction' },
      {
        ...CONTRACT,
        help: 'the contract that contains the functions (default: the one that this console deployed, or the published one)',
        isOptional: true,
      },
    ],
    details:
      'Names function, arguments, return values, events, and the error of a transaction that failed.',
    example:
      'decodeTransaction 0x10bfdc1e97901ed22cc18a126d3ebb8125717c2438f61d84602f997959c631fa HelloWorld',
    run: async (session, args) =>
      decodeTransaction(session, args.get('transactionHash'), args.optional('contract')),
  },
]
