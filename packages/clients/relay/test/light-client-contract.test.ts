// @module-tag system
import { readFileSync } from 'node:fs'
import { concatBytes, fromHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { keepsFields, uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { guomiSuite, standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import {
  largeCase,
  type LightCase,
  lightCases,
  randomCases,
  signaturesOf,
} from '@bcos-ts/fixtures/light-client/cases'
import vectors from '@bcos-ts/fixtures/light-client/vectors/light-client.json' with { type: 'json' }
import { neededFor } from '@bcos-ts/fixtures/relay/compile'
import { plainHttp } from '@bcos-ts/fixtures/sdk/plain-http'
import { type DevNode, startDevNode } from '@bcos-ts/node'
import { type BlockHeader, decodeHeader, decodeList } from '@bcos-ts/protocol'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import { accountOf, Client, Contract } from '@bcos-ts/sdk'
import { compileWith, loadSm3Compiler } from '@bcos-ts/solidity/browser'
import {
  compileContract,
  type CompiledContract,
  type CompileRequest,
  compilerFile,
  COMPILERS,
} from '@bcos-ts/solidity/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { NATIONAL_LIMITS } from '../src/ethereum/ethereum-port.ts'
import {
  compiledContract,
  contractSources,
  encodeHeaders,
  encodeProof,
  encodeSealers,
  encodeSigners,
} from '../src/index.ts'
import { OtherChain } from './other-evm.ts'

const sources = await contractSources()

function requestFor(version: string, main: string): CompileRequest {
  const needed = [...neededFor(main, sources)].map(([name, text]) => {
    return [name, text.replace(/pragma solidity .*;/, `pragma solidity ${version};`)] as const
  })
  return { sources: new Map(needed), main }
}

interface Deployed {
  readonly send: (name: string, ...args: readonly AbiValue[]) => Promise<string | undefined>
  readonly call: (name: string, ...args: readonly AbiValue[]) => Promise<readonly unknown[]>
}

const headerOf = (text: string): BlockHeader => decodeHeader(decodeList(fromHex(text)))

function trustOf({ trusted }: LightCase, suite: CryptoSuite): readonly AbiValue[] {
  const { number, hash, sealers } = trusted
  return [number, fromHex(hash), encodeSealers(sealers), suite.name === 'guomi']
}

async function check(one: LightCase, suite: CryptoSuite, { send, call }: Deployed): Promise<void> {
  for (const { headers, signatures, refused } of one.updates) {
    const list = headers.map(headerOf)
    const header = list.at(-1)!
    const signed = signatures.map(({ index, signature }) => ({
      index,
      signature: fromHex(signature),
    }))
    const signers = encodeSigners({ header, signatures: signed }, suite)
    expect(await send('update', encodeHeaders(list), signers)).toBe(refused ?? undefined)
    if (refused === null) expect(await call('height')).toEqual([BigInt(header.number - 1)])
  }
  for (const { block, index, receipt, proof, isIncluded } of one.receipts) {
    const levels = proof.map(({ left, right }) => ({
      left: left.map(fromHex),
      right: right.map(fromHex),
    }))
    const claim = [block, index, fromHex(receipt), encodeProof(index, levels)]
    expect(await call('isReceipt', ...claim), `position ${index}`).toEqual([isIncluded])
  }
}

const nationalCases = lightCases(guomiSuite)

const named = (cases: readonly LightCase[]) => cases.map((one) => [one.name, one] as const)

for (const [index, { version }] of COMPILERS.entries())
  describe(
    `the contract LightClient, compiled by ${version}, on an Ethereum chain`,
    { tags: index === 0 ? [] : 'long' },
    () => {
      let compiled: CompiledContract
      beforeAll(() => {
        compiled = compileContract(requestFor(version, 'LightClient.sol'))
      })

      it.each(named(vectors))('%s', async (_, one) => {
        const contract = await new OtherChain().deploy(compiled, trustOf(one, standardSuite))
        await check(one, standardSuite, contract)
      })

      it('follows a chain with national cryptography', async () => {
        const one = largeCase(guomiSuite, 2, 1)
        await check(
          one,
          guomiSuite,
          await new OtherChain().deploy(compiled, trustOf(one, guomiSuite)),
        )
      })

      it('learns nothing from changed headers and signatures', async () => {
        const one = largeCase(standardSuite, 4, 2)
        const [update] = one.updates
        const headers = update!.headers.map(headerOf)
        const signed = { header: headers.at(-1)!, signatures: signaturesOf(update!) }
        const signers = encodeSigners(signed, standardSuite)
        const deploy = () => new OtherChain().deploy(compiled, trustOf(one, standardSuite))
        let client = await deploy()
        const found = await uncoveredAlterations({
          message: {
            headers,
            signers: [0, 1, 2, 3].map((at) => signers.slice(67 * at, 67 * at + 67)),
          },
          isTried: keepsFields,
          receive: async (given) => {
            const { send, call } = client
            const values = [encodeHeaders(given.headers), concatBytes(...given.signers)]
            if ((await send('update', ...values)) !== undefined) return undefined
            client = await deploy()
            const root = await call('receiptsRoots', headers[0]!.number)
            return [root, await call('height'), await call('hash'), await call('currentSealers')]
          },
        })
        expect(found).toEqual([])
      })

      it('confirms no changed receipt, position or proof', async () => {
        const one = vectors.find(({ name }) => name === 'a block has 17 receipts')!
        const client = await new OtherChain().deploy(compiled, trustOf(one, standardSuite))
        await check({ ...one, receipts: [] }, standardSuite, client)
        const { block, index: position, receipt, proof } = one.receipts[1]!
        const levels = proof.map(({ left, right }) => ({
          left: left.map(fromHex),
          right: right.map(fromHex),
        }))
        const found = await uncoveredAlterations({
          message: [
            BigInt(block),
            BigInt(position),
            fromHex(receipt),
            encodeProof(position, levels),
          ],
          isTried: (name) => /^\d/.test(name),
          receive: async (claim) => {
            const [isConfirmed] = await client.call('isReceipt', ...claim).catch(() => [false])
            return isConfirmed === true ? claim.slice(0, 3) : undefined
          },
        })
        expect(found).toEqual([])
      })

      // encodeSigners drops repeated signers, but a dishonest relay does not use it.
      it('counts a sealer once that signs at several places of its own list', async () => {
        const one = vectors.find(({ name }) => name === 'a sealer lists itself several times')!
        const { headers, signatures } = one.updates[0]!
        const signature = fromHex(signatures[0]!.signature)
        signature[64]! += 27
        const signers = concatBytes(
          ...[0, 1, 2, 3].flatMap((at) => [Uint8Array.of(0, at), signature]),
        )
        const { send } = await new OtherChain().deploy(compiled, trustOf(one, standardSuite))
        expect(await send('update', fromHex(headers.join('')), signers)).toBe(
          'LIGHT_SEALERS_REPLACED',
        )
      })
    },
  )

// Without the optimiser, which is faster and needs more of the stack.
it('the other contracts compile with the oldest compiler', { tags: 'long' }, async () => {
  const oldest = COMPILERS.at(-1)!
  const compile = loadSm3Compiler(oldest, readFileSync(compilerFile(oldest), 'utf8'))
  for (const name of ['Messenger', 'BridgedToken', 'JointWrite', 'RemoteAccount', 'Swap']) {
    const request = { ...requestFor(oldest.version, `${name}.sol`), suite: 'guomi' } as const
    const compiled = await compileWith(request, async ({ input }) =>
      compile(input.replace('"enabled":true', '"enabled":false')),
    )
    expect(compiled.name).toBe(name)
  }
})

it('the contract LightClient needs a quorum of the known sealers for a new list, if its creator says so at once', async () => {
  const one = vectors.find(({ name }) => name.startsWith('a group grows'))!
  const compiled = await compiledContract('LightClient')
  const contract = await new OtherChain().deploy(compiled, trustOf(one, standardSuite))
  expect(await contract.send('configure', true, 1000)).toBeUndefined()
  expect(await contract.send('configure', false, 1000)).toBe('LIGHT_INVALID_TRUST')
  const updates = [{ ...one.updates[0]!, refused: 'LIGHT_SEALERS_REPLACED' }]
  await check({ ...one, updates }, standardSuite, contract)
})

it.each(named(await randomCases(standardSuite)))(
  'the contract LightClient: %s',
  { tags: 'long' },
  async (_, one) => {
    const compiled = await compiledContract('LightClient')
    await check(
      one,
      standardSuite,
      await new OtherChain().deploy(compiled, trustOf(one, standardSuite)),
    )
  },
)

it(
  'one Ethereum transaction verifies the largest update of a national chain',
  { tags: 'long' },
  async () => {
    const one = largeCase(guomiSuite, NATIONAL_LIMITS.sealers, NATIONAL_LIMITS.headers)
    const compiled = await compiledContract('LightClient')
    await check(one, guomiSuite, await new OtherChain().deploy(compiled, trustOf(one, guomiSuite)))
  },
)

describe.each([
  ['standard', 'standard'],
  ['standard', 'guomi'],
  ['guomi', 'standard'],
  ['guomi', 'guomi'],
] as const)(
  'the contract LightClient on a 2.x chain (%s) follows another one (%s)',
  (own, other) => {
    const [ownSuite, suite] = [own, other].map((name) =>
      name === 'guomi' ? guomiSuite : standardSuite,
    ) as [CryptoSuite, CryptoSuite]
    let node: DevNode
    let compiled: CompiledContract
    beforeAll(async () => {
      node = await startDevNode({ isGuomi: own === 'guomi' })
      compiled = await compiledContract('LightClient', own)
    })
    afterAll(() => node.stop())

    it.each(named(other === 'guomi' ? nationalCases : vectors))('%s', async (_, one) => {
      const client = new Client({ transport: plainHttp(node.url), suite: ownSuite })
      const account = accountOf(node.accounts[0]!.secretKey, ownSuite)
      const { abi, code } = compiled
      const contract = await Contract.deploy({ client, account, abi }, code, trustOf(one, suite))
      await check(one, suite, {
        send: async (name, ...args) => {
          const { status, output } = await contract.transact(name, ...args)
          return status === 0
            ? undefined
            : (contract.decodeError(output)?.text ?? `status ${status}`)
        },
        call: (name, ...args) => contract.call(name, ...args),
      })
    })
  },
)
