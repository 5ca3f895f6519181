/**
 * The transaction that creates a contract.
 * @module
 */
import { bytesArgument, concatBytes, fromHex } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { type AnyAbi, asAnyAbi, itemsOf, type LooseAbi } from '@bcos-ts/protocol/internal/abi'
import type { SigningAccount } from '../account.ts'
import type { Client, OutgoingTransaction } from '../client/client.ts'
import { InvalidArtifactError, NoAccountError } from '../errors.ts'
import { type Artifact, artifactCode } from './artifact.ts'
import { argumentList, checkedArguments } from './encode-input.ts'
import { type DeployOptions, publishedData } from './registration.ts'
import { assertTimeUnitsFit, timeMarkOf } from './time-units.ts'

/** The arguments of `Contract.deploy`, in either form. */
export type Deployment = [
  init: { readonly client: Client; readonly account: SigningAccount; readonly abi?: LooseAbi },
  code: Artifact<LooseAbi> | Uint8Array | string,
  args?: unknown,
  options?: DeployOptions | undefined,
]

/** Checks the arguments of a deployment, and builds its transaction. Throws `SDK_INVALID_ARTIFACT`, `SDK_TIME_UNIT` and `PROTOCOL_INVALID_ABI`. */
export async function prepareDeployment(
  ...[init, given, args, { publish, countsMilliseconds } = {}]: Deployment
): Promise<{ readonly abi: AnyAbi; readonly transaction: OutgoingTransaction }> {
  const { client, account } = init
  if (account === undefined) throw new NoAccountError('deploy')
  const isArtifact = typeof given === 'object' && given !== null && 'abi' in given
  const abi = asAnyAbi(init.abi ?? (isArtifact ? given.abi : []))
  const found = isArtifact ? deployableCode(given, account.suite) : given
  const code = typeof found === 'string' ? fromHex(found) : bytesArgument(found, 'code')
  const constructor = itemsOf(abi).find(({ type }) => type === 'constructor')
  const data = concatBytes(
    code,
    checkedArguments(constructor ?? { type: 'constructor' }, argumentList(args ?? [])),
  )
  const timed = isArtifact ? { ...given, name: given.contractName, code } : { code }
  const contract = { ...timed, ...(countsMilliseconds === true && { countsMilliseconds }) }
  await assertTimeUnitsFit(client, contract)
  const extraData = publish ? publishedData(publish, abi) : timeMarkOf(contract)
  return { abi, transaction: { data, extraData } }
}

function deployableCode(artifact: Artifact<LooseAbi>, { name }: CryptoSuite): Uint8Array {
  const code = artifactCode(artifact, { suite: name })
  if (code.length > 0) return code
  const reason = 'it has functions without a body and cannot be deployed'
  throw new InvalidArtifactError(artifact.contractName ?? 'the artifact', reason)
}
