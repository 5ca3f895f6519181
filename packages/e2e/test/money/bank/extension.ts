/**
 * Switches an extension on in a running group, with the code of `bcos-ts extension propose` and `apply`.
 * @module
 */
import { mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { isBcosError, toHex } from '@bcos-ts/common'
import { curveOf, privateKeyToPem } from '@bcos-ts/crypto/internal/key-file'
import { extensionDigest } from '@bcos-ts/protocol/internal'
import { proposalJson } from '@bcos-ts/provision/internal'
import { applyProposal, proposeExtension } from '@bcos-ts/provision/internal/extension'
import { Governance, isOutcomeUnknown } from '@bcos-ts/sdk'
import { Terminal, writeJson } from '@bcos-ts/shell/internal'
import type { Group } from './group.ts'
import type { Network } from './network.ts'
import type { Action } from './plan.ts'

export interface SwitchInit {
  readonly group: Group
  readonly network: Network
  readonly isClosed: boolean
  readonly folder: string
}

/** Every node and the whole committee sign. Returns false when a command refuses. */
export async function switchOn(
  { group, network, isClosed, folder }: SwitchInit,
  { extension, chainId }: Action & { readonly kind: 'switchOn' },
): Promise<boolean> {
  const { suite, url: rpc } = network
  const own = mkdtempSync(join(folder, 'vote-'))
  const output = join(own, 'proposal.json')
  const account = join(own, 'bank.pem')
  writeFileSync(account, privateKeyToPem({ ...network.keysOf('bank'), curve: curveOf(suite.name) }))
  const governance = new Governance({ client: group.client, account: network.account('bank') })
  const committee = isClosed ? [] : await governance.listCommitteeMembers()
  const signers = [
    ...network.nodeKeys.slice(0, network.nodeIds(group.id).length),
    ...(network.standby?.group === group.id ? [network.standby.keys] : []),
    ...committee.map(({ address }) => network.keysOf(group.nameOf(address))),
  ]
  try {
    const signed = await proposeExtension(extension, {
      rpc,
      output,
      group: String(group.id),
      chainId: String(chainId),
    })
    const digest = extensionDigest(signed.genesis, signed.proposal, suite)
    const signatures = signers.map((keys) => toHex(suite.sign(digest, keys)))
    await writeJson(output, proposalJson({ ...signed, signatures }))
    const [input, unread] = [new PassThrough(), new PassThrough().resume()]
    const terminal = new Terminal({ input, output: unread, errors: unread })
    return await applyProposal([output], { rpc, account, isSent: true }, terminal)
  } catch (error) {
    if (
      isBcosError(error, 'CLI_PROBE_FAILED') ||
      isBcosError(error, 'CLI_USAGE') ||
      isOutcomeUnknown(error)
    )
      return false
    throw error
  }
}
