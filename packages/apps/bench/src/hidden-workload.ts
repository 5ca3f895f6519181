/**
 * Hidden payments. A proof depends on the balance that the last payment has left, so each payment has its own payer. All
 * proofs are made before the measurement.
 * @module
 */
import { setImmediate } from 'node:timers/promises'
import { concatBytes, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import {
  createHiddenAsset,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  issueHiddenAsset,
  TransferProofs,
} from '@bcos-ts/privacy'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { type Account, accountOf, NativeContract } from '@bcos-ts/sdk'
import { BenchFailedError } from '@bcos-ts/shell/internal'
import { progressBar } from './progress-bar.ts'
import type { BenchCall, Workload, WorkloadSetup } from './workload-types.ts'

const RECEIVERS = 16

/** A client whose `write` only returns the call. */
function unsent(
  account: Account,
  { client, suite }: WorkloadSetup,
): HiddenAssetContract<BenchCall> {
  const native = new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
  return {
    account,
    read: (call) => native.read(call),
    write: async ({ signature, values }) => {
      const types = signature.slice(signature.indexOf('(') + 1, -1).split(',')
      const data = concatBytes(selectorOf(signature, suite), encodeAbi(types, values))
      return { to: HIDDEN_ASSET_ADDRESS, data, account }
    },
  }
}

async function prepare(setup: WorkloadSetup): Promise<(index: number) => BenchCall> {
  const { client, suite, label, sendAll, onProgress, callCount = 0 } = setup
  const [asset, proofs, issuer] = [`bench-${label}`, new TransferProofs(), setup.accounts[0]!]
  const native = new NativeContract({ client, account: issuer }, HIDDEN_ASSET_ADDRESS)
  await createHiddenAsset(native, asset).catch((error: Error) => {
    throw new BenchFailedError(
      `it needs a group with the extension hidden_transfers: ${error.message}`,
    )
  })
  const holders = Array.from({ length: callCount + RECEIVERS }, (_, index) => {
    const secret = (use: string): Uint8Array => sha256(utf8(`${label} ${use} ${index}`))
    const account = accountOf(secret('account'), suite)
    const contract = unsent(account, setup)
    const wallet = new HiddenWallet({ contract, asset, viewingKey: secret('viewing key'), proofs })
    return { address: account.address, wallet }
  })
  const payers = holders.slice(RECEIVERS)
  const callsOf = async (
    what: string,
    some: typeof holders,
    make: (holder: (typeof holders)[number], index: number) => Promise<BenchCall>,
  ): Promise<readonly BenchCall[]> => {
    const calls: BenchCall[] = []
    for (const [index, holder] of some.entries()) {
      if (index % 10 === 0) onProgress?.(`${what}: ${progressBar(index, some.length)}`)
      calls.push(await make(holder, index))
      await setImmediate()
    }
    return calls
  }
  await sendAll(await callsOf('opening accounts', holders, ({ wallet }) => wallet.open()))
  const issuing = unsent(issuer, setup)
  await sendAll(
    await callsOf('issuing', payers, ({ address }) =>
      issueHiddenAsset(issuing, asset, { to: address, amount: 100n }),
    ),
  )
  await sendAll(await callsOf('collecting', payers, ({ wallet }) => wallet.collect()))
  const payments = await callsOf('proving', payers, ({ wallet }, index) =>
    wallet.pay(holders[index % RECEIVERS]!.address, 1n),
  )
  return (index) => payments[index]!
}

/** It needs an extension of bcos-ts, so `WORKLOADS` does not have it. */
export const HIDDEN_WORKLOAD: Workload = {
  name: 'hidden',
  description: 'hidden payment with its proof; 200 by default, and not part of "all"',
  extensions: ['hidden_transfers'],
  transactions: 200,
  prepare,
}
