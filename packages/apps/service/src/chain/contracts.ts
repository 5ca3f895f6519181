/**
 * Deploys and calls contracts by their published names and ABIs.
 * @module
 */
import { bareHex, concatBytes, toHex } from '@bcos-ts/common/internal'
import { type AbiItem, decodeResult, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import {
  type AbiArgument,
  artifactCode,
  assertPayableCall,
  assertTimeUnitsFit,
  encodeArguments,
  functionNamed,
  publishedData,
  readArtifact,
} from '@bcos-ts/sdk/internal'
import type { ContractCall, Result } from '../api/types.ts'
import { fail, refuse } from '../errors.ts'
import type { Actions, Payload, Plan, Scope } from './action.ts'
import type { Group } from './group.ts'

function argumentsIn({ arguments: values = [] }: Payload): readonly AbiArgument[] {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the encoder checks each value
  return values as readonly AbiArgument[]
}

const asJson = (value: unknown): unknown =>
  Array.isArray(value) ? value.map(asJson) : typeof value === 'bigint' ? String(value) : value

async function abiAt({ client }: Group, address: string): Promise<readonly AbiItem[]> {
  const { abi, proxy } = await client.index.address({ address })
  return (
    proxy?.abi ??
    abi ??
    refuse('notFoundForOperator', { message: `no ABI is published for ${address}` })
  )
}

async function encodeCall(group: Group, address: string, name: string, payload: Payload) {
  const [abi, values] = [await abiAt(group, address), argumentsIn(payload)]
  const item = functionNamed(abi, name, values.length)
  const signature = signatureOf(item)
  return {
    abi,
    item,
    signature,
    data: concatBytes(selectorOf(signature, group.suite), encodeArguments(item, values)),
  }
}

function planDeployment({ suite }: Group, name: string, payload: Payload): Plan {
  const artifact = readArtifact(payload.artifact)
  const code = artifactCode(artifact, { suite: suite.name })
  if (code.length === 0) fail('SERVICE_INVALID_REQUEST', 'artifact: it has no code')
  const abi: readonly AbiItem[] = JSON.parse(JSON.stringify(artifact.abi))
  const constructor = abi.find(({ type }) => type === 'constructor') ?? { type: 'constructor' }
  return {
    data: concatBytes(code, encodeArguments(constructor, argumentsIn(payload))),
    description: publishedData({ name }, abi),
  }
}

/** Calls a function without a transaction. */
export async function query({ group, names }: Scope, call: ContractCall): Promise<Result> {
  const address = await names.contract(call.contract, { isPinned: false })
  const { abi, item, data } = await encodeCall(group, address, call.function, call)
  const name = group.accountNamed(call.account)
  // Choose the caller's address. If the named account has a key file, `present` returns its current key, and throws if the
  // account is retired without a successor. That is better than silently calling from another account.
  const from = group.keys.accountNames().includes(name)
    ? await group.present(name)
    : ((await group.accounts()).find(([one]) => one === name)?.[1] ?? group.hidden.account)
  return {
    values: decodeResult(
      item,
      await group.client.read(from.address, bareHex(address), data, abi),
    ).map(asJson),
  }
}

/** The actions `deploy` and `call`. Either can move money, so under an approval rule both always need a second person. */
export const CONTRACTS: Actions<'deploy' | 'call'> = {
  deploy: {
    approval: 'always',
    check: async (request, { group }) => {
      const { data } = planDeployment(group, request.name, request)
      const artifact = readArtifact(request.artifact)
      const code = artifactCode(artifact, { suite: group.suite.name })
      await assertTimeUnitsFit(group.client, { ...artifact, name: request.name, code })
      return { name: request.name, contract: `0x${toHex(group.suite.hash(data))}` }
    },
    plan: async ({ group, terms, payload }) => planDeployment(group, terms.name, payload),
    resultOf: async (receipt, { name = '' }, { names }) => {
      await names.noteDeployment(name, receipt)
      return { address: receipt.contractAddress }
    },
    text: ({ name }) => `Deploy the contract ${name}`,
  },
  call: {
    approval: 'always',
    check: async (request, { group, names }) => {
      const address = await names.contract(request.contract, { isPinned: true })
      const { signature } = await encodeCall(group, address, request.function, request)
      return { contract: request.contract, address, function: signature }
    },
    plan: async ({ group, terms: { address, function: name }, payload, account }) => {
      const { abi, data } = await encodeCall(group, address, name, payload)
      await assertPayableCall(group.client, name, argumentsIn(payload))
      // Simulate the call before sending it. A node silently drops a transaction that exceeds the limit on execution time
      // (work), and the operation's outcome would then stay unknown until the transaction expires.
      if (!address.startsWith(`0x${'0'.repeat(32)}`))
        await group.client.read(account.address, bareHex(address), data, abi)
      return { to: bareHex(address), data }
    },
    resultOf: async ({ output }, { address = '', function: name = '' }, { group }) => {
      const item = functionNamed(await abiAt(group, address), name, 0)
      return { values: decodeResult(item, output).map(asJson) }
    },
    text: ({ contract, function: name }) => `Call ${name} of ${contract}`,
  },
}
