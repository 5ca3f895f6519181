/** The files that are generated from the folder `contracts`. */
import { basename } from 'node:path'
import { toHex } from '@bcos-ts/common'
import type { SuiteName } from '@bcos-ts/crypto'
import { neededFor } from '@bcos-ts/fixtures/relay/compile'
import type { AbiItem, AbiParameter } from '@bcos-ts/protocol/abi'
import { compileContract } from '@bcos-ts/solidity'
import type { Artifact } from '../src/artifacts.ts'
import { contractSources } from '../src/contract-sources.ts'

/** The constants of `src/abi.ts`, and their functions and events. `isTyped` gives calls the types of their arguments. */
const ABIS = {
  MESSENGER_ABI: {
    contract: 'Messenger',
    about: 'What applications and relays call in every version',
    isTyped: true,
    names: `channelCount open connect send publish prove split proveEarlier inboxHead deliver
      acknowledge settle channelOf progressOf provenNext blocksOf isUnsettled`,
  },
  LIGHT_CLIENT_ABI: {
    contract: 'LightClient',
    about: 'What applications and relays call in every version',
    isTyped: true,
    names: `height hash update isReceipt`,
  },
  COURIER_ABI: {
    contract: 'Courier',
    about: 'The function and the event',
    isTyped: true,
    names: `run Failed`,
  },
  CONTROL_ABI: {
    contract: 'Messenger',
    about: 'The additions of versions 2 and 4',
    isTyped: false,
    names: `contractVersion messagesOf stateOf limitOf accountsOf deliverSome acknowledgeSome
      skip pause resume setLimit setGuardians setRelays replaceClient close decideAnswer
      revokeAnswer settleRevoked outcomeOf`,
  },
  TRUST_ABI: {
    contract: 'LightClient',
    about: '`currentSealers`, and the additions of version 2',
    isTyped: false,
    names: `currentSealers expiresAt needsQuorum configure trustMs`,
  },
  SUPPLY_ABI: {
    contract: 'BridgedToken',
    about: 'What shows the supply',
    isTyped: true,
    names: `peer totalSupply issued`,
  },
}

/** Compiles one source for both suites. */
export async function compileArtifact(name: string): Promise<Artifact> {
  const main = `${name}.sol`
  const sources = neededFor(main, await contractSources())
  const compile = (suite: SuiteName) => compileContract({ sources, main, suite })
  const { code, libraries, errors, ...contract } = compile('standard')
  if (libraries ?? errors) throw new Error(`${name}: artifacts have no libraries and no errors`)
  return { ...contract, code: { standard: toHex(code), guomi: toHex(compile('guomi').code) } }
}

export async function contractNames(): Promise<readonly string[]> {
  return [...(await contractSources()).keys()].map((file) => basename(file, '.sol'))
}

/** One line for each function, so that a change is easy to read. */
export function artifactText({ name, abi, code, countsMilliseconds }: Artifact): string {
  const items = abi.map((item) => `\n${JSON.stringify(item)}`).join(',')
  const time = countsMilliseconds === true ? '"countsMilliseconds":true,' : ''
  return `{"name":"${name}",${time}"abi":[${items}\n],"code":${JSON.stringify(code, undefined, 1)}}\n`
}

/** The text of `src/abi.ts`. */
export async function abiSource(
  contractOf: (name: string) => Promise<{ readonly abi: readonly AbiItem[] }>,
): Promise<string> {
  let text = `// Generated from the folder contracts by \`pnpm --filter @bcos-ts/relay artifacts\`.
import type { AbiItem } from '@bcos-ts/protocol/abi'\n`
  for (const [constant, { contract, about, isTyped, names }] of Object.entries(ABIS)) {
    const { abi } = await contractOf(contract)
    const items = names.split(/\s+/).map((name) => `  ${literalOf(itemNamed(abi, name))},\n`)
    const [type, end] = isTyped ? ['', ' as const'] : [': readonly AbiItem[]', '']
    text += `\n/** ${about} of \`${contract}.sol\`. */\n`
    text += `export const ${constant}${type} = [\n${items.join('')}]${end}\n`
  }
  return text
}

function itemNamed(abi: readonly AbiItem[], name: string): object {
  const item = abi.find((one) => one.name === name)
  if (item === undefined) throw new Error(`the contract has no ${name}`)
  const { type, stateMutability, inputs, outputs } = item
  return { type, name, stateMutability, inputs: inputs?.map(plain), outputs: outputs?.map(plain) }
}

/** Without `internalType`. */
const plain = ({ name, type, indexed }: AbiParameter): object => ({ name, type, indexed })

function literalOf(value: object): string {
  return JSON.stringify(value)
    .replaceAll(/"(\w+)":/g, '$1: ')
    .replaceAll('"', "'")
    .replaceAll(/[{,]/g, '$& ')
    .replaceAll('}', ' }')
}
