import {
  type ExtensionBundle,
  type ExtensionSwitch,
  RefusedError,
} from '@bcos-ts/alliance/internal'
import { bareHex, type Clock, systemClock, toHex } from '@bcos-ts/common/internal'
import type { KeyPair } from '@bcos-ts/crypto'
import {
  extensionDigest,
  type ExtensionProposal,
  GROUP_MEMBERS_ADDRESS,
} from '@bcos-ts/protocol/internal'
import {
  encodePeriod,
  EXTENSIONS,
  extensionsToKnow,
  isAfterPeriod,
} from '@bcos-ts/protocol/internal/groups'
import type { Client, NativeUser } from '@bcos-ts/sdk'
import { enableData, isAccepted, reserveChainId } from '../../extension/vote.ts'

/**
 * What `ChainExtensions` needs. `client` connects to the organisation's node, and `account` is the organisation's
 * account.
 */
export interface ChainExtensionsInit extends NativeUser {
  readonly nodeKeys: KeyPair
  readonly nodeFolder: string
  /** The time of day, by which proposals lapse. @default systemClock */
  readonly clock?: Clock
}

/**
 * Signs proposals of extensions with the key of this member's node, and enables the extensions through that node's
 * JSON-RPC.
 */
export class ChainExtensions implements ExtensionSwitch {
  readonly #init: ChainExtensionsInit

  constructor(init: ChainExtensionsInit) {
    this.#init = init
  }

  async signersOf(bundle: ExtensionBundle): Promise<readonly string[] | undefined> {
    const client = this.#init.client.group(bundle.group)
    if (bareHex(await client.getBlockHashByNumber(0)) !== bundle.genesis) return undefined
    const [open, height] = [await stillOff(client, bundle), await client.getBlockNumber()]
    if (open === undefined) return []
    const next = { number: height + 1, timeMs: (this.#init.clock ?? systemClock).nowMs() }
    if (open.length === 0 || open.some((one) => isAfterPeriod(next, one))) return undefined
    return [...(await client.getSealerList()), ...(await client.getObserverList())]
  }

  async sign({ group, genesis, proposals }: ExtensionBundle): Promise<readonly string[]> {
    const { client, account, nodeKeys, nodeFolder } = this.#init
    const { suite } = account
    for (const proposal of proposals.filter(({ name }) => name === 'ethereum')) {
      const signed = { group, genesis, proposal, signatures: [] }
      await reserveChainId(nodeFolder, signed, client.group(group))
    }
    return proposals.map((one) => toHex(suite.sign(extensionDigest(genesis, one, suite), nodeKeys)))
  }

  async send(bundle: ExtensionBundle, signatures: readonly (readonly string[])[]): Promise<void> {
    const { account } = this.#init
    const client = this.#init.client.group(bundle.group)
    const isOff = async (proposal: ExtensionProposal): Promise<boolean> =>
      (await stillOff(client, bundle))?.includes(proposal) ?? true
    for (const [at, proposal] of bundle.proposals.entries()) {
      if (!(await isOff(proposal))) continue
      const own = signatures.map((list) => list[at] ?? '')
      const [to, data] = [GROUP_MEMBERS_ADDRESS, enableData(proposal, own, account.suite)]
      // Simulate first, because even a refused transaction would produce a block.
      if (isAccepted(await client.call(account.address, to, data)))
        await client.transact(account, { to, data })
      // Check the state, not our own result: another member's agent may have enabled the extension first.
      if (await isOff(proposal)) {
        throw new RefusedError(
          `group ${bundle.group} does not take ${proposal.name} yet; the agent tries again ${encodePeriod(proposal)}`,
        )
      }
    }
  }
}

/**
 * Returns the proposals whose extension is not enabled yet. Returns `undefined` if one is impossible, because its
 * prerequisite is neither enabled nor proposed before it.
 */
async function stillOff(
  client: Client,
  { proposals }: ExtensionBundle,
): Promise<readonly ExtensionProposal[] | undefined> {
  const known = await client.getExtensions()
  const off = proposals.filter(({ name }) => known[name]?.isOn !== true)
  // A node that signed a proposal which it cannot read would stop at the block of that proposal.
  const unknown = off.flatMap(extensionsToKnow).find((name) => known[name] === undefined)
  if (unknown !== undefined)
    throw new RefusedError(`the node does not know ${unknown}; restart it with this release`)
  const isPossible = off.every(({ name }, at) => {
    const isPrepared = off.slice(0, at).some((one) => one.name === EXTENSIONS[name].needs)
    return isPrepared || typeof known[name]?.obstacle !== 'string'
  })
  return isPossible ? off : undefined
}
