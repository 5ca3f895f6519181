import type { AllianceControl } from '@bcos-ts/alliance'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { type Client, createEvidence } from '@bcos-ts/sdk'
import { inputRoute, type Route } from './caller.ts'
import type { NodeProxy } from './node-proxy.ts'

/** How long to wait for the block after a transaction. Evidence is final only with a later block, which a busy group makes in this time. */
const SUCCESSOR_WAIT_MS = 2000

/** Makes evidence for `{ group, hash, abi }`. The ABI is that of the called contract as JSON text, or empty. */
export function evidenceRoute(
  node: NodeProxy,
  alliance: (() => AllianceControl) | undefined,
): Route {
  return inputRoute((input, caller) => {
    const [group, hash, abi] = [input.number('group'), input.text('hash'), input.text('abi')]
    const create = async (client: Client) => {
      const { from = '', to = '' } = (await client.getTransactionByHash(hash)) ?? {}
      const abis = abi === '' ? {} : { [to]: parseAbi(abi) }
      const names = await namesOf(alliance, from, group)
      return createEvidence(client, hash, { abis, names, waitMs: SUCCESSOR_WAIT_MS })
    }
    return node.withClient(group, (client) =>
      caller.act('evidence', { group, hash }, () => create(client)),
    )
  })
}

/** The organisations of the nodes, and of a sender that has a name. Evidence is complete without them. */
async function namesOf(
  alliance: (() => AllianceControl) | undefined,
  sender: string,
  group: number,
): Promise<Readonly<Record<string, string>>> {
  try {
    const { organisations = [] } = (await alliance?.().directory()) ?? {}
    const names = organisations.flatMap(({ displayName, nodeIds, accounts }) => {
      const isSender = accounts.some(
        (one) =>
          one.address === sender &&
          (one.group === undefined || (one.group === group && one.label !== undefined)),
      )
      return [...nodeIds, ...(isSender ? [sender] : [])].map((key) => [key, displayName] as const)
    })
    return Object.fromEntries(names)
  } catch {
    // The agent does not run.
    return {}
  }
}
