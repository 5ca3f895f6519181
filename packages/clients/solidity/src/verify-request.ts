import { isBcosError } from '@bcos-ts/common'
import type { ContractRegistration } from '@bcos-ts/protocol/ports'
import { addressOf, type Client, publishedDescription } from '@bcos-ts/sdk'
import type { VerifyRequest } from './verify.ts'

/** What a node knows about the contract at an address. */
export interface PublishedContract {
  /** Who published what. `undefined` when nobody has, or the node has no index. */
  readonly registration: ContractRegistration | undefined
  /** For `CompilerThread.verify`. `source` is `undefined` when none is published. */
  readonly request: VerifyRequest
}

/** The answers of a C++ node, and of one whose index is switched off. */
const NO_INDEX: ReadonlySet<unknown> = new Set([-32_601, -100_010])

/** Reads the code at an address, its deployment and its registration. Throws the errors of `Client.request`. */
export async function readPublishedContract(
  client: Client,
  given: string,
): Promise<PublishedContract> {
  const address = addressOf(given)
  const [suite, code, indexed] = await Promise.all([
    client.suite(),
    client.getCode(address),
    client.index.address({ address }).catch((error: unknown) => {
      if (isBcosError(error, 'SDK_RPC_ERROR') && NO_INDEX.has(error.details['rpcCode']))
        return undefined
      throw error
    }),
  ])
  const registration = indexed?.registration ?? undefined
  const created = indexed?.creation?.transactionHash
  const [description, creation] = await Promise.all([
    registration && publishedDescription(client, registration),
    created === undefined ? undefined : client.getTransactionByHash(created),
  ])
  const claim = { source: description?.source, abi: indexed?.abi ?? [] }
  return {
    registration,
    request: { ...claim, suite: suite.name, address, code, creationInput: creation?.input },
  }
}
