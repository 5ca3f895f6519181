/**
 * Proposes extensions to the members of an alliance, through the agent of an organisation.
 * @module
 */
import { existsSync } from 'node:fs'
import type { InboxOutcome } from '@bcos-ts/alliance'
import { bareHex, recordOf } from '@bcos-ts/common'
import { encodeExtensionProposal, type ExtensionName, GROUP_ID_MAX } from '@bcos-ts/protocol'
import { extensionNames, EXTENSIONS, optionalExtensions } from '@bcos-ts/protocol/internal/groups'
import type { Client } from '@bcos-ts/sdk'
import { wholeNumber } from '@bcos-ts/shell'
import { localTokenOf, readAccess } from '@bcos-ts/shell/internal'
import {
  assertPossible,
  extensionNamed,
  proposalOf,
  type ProposeOptions,
  withClient,
  writeProposal,
} from '../../extension/propose.ts'
import { connectAgent } from '../connect-agent.ts'
import { folderOf } from '../extension-options.ts'
import { filesOf } from '../settings.ts'

/** What has been proposed, and how far it has come. */
export interface Proposed extends InboxOutcome {
  readonly names: readonly ExtensionName[]
  /** Its name. */
  readonly group: string
  /** Whether the file of `output` was made too. */
  readonly hasFile: boolean
}

/**
 * Leaves out the extensions that are on, and adds those that the others need. Resolves with `undefined` when the group is
 * no closed one of an organisation, so that its votes need a file. Throws `CLI_…` and `ALLIANCE_…`.
 */
export async function proposeToMembers(
  typedNames: readonly string[],
  options: ProposeOptions & { readonly folder?: string },
): Promise<Proposed | undefined> {
  const [folder, wanted] = [folderOf(options), typedNames.map(extensionNamed)]
  if (folder === undefined) return undefined
  const group = wholeNumber('--group', options.group, { min: 1, max: GROUP_ID_MAX })
  const control = connectAgent(folder)
  const { ledger, groups } = await control.view()
  const named = groups.find(({ number }) => number === group)
  if ((group === 1 ? ledger : named)?.protection !== 'closed') return undefined
  const getToken = localTokenOf(filesOf(folder).node)
  const address = { url: options.rpc, getToken, ...(await readAccess(options)) }
  return withClient(address, group, async (client) => {
    const names = await namesToPropose(client, wanted)
    const proposals = await Promise.all(names.map((name) => proposalOf(name, options, client)))
    const genesis = bareHex(await client.getBlockHashByNumber(0))
    const texts = proposals.map((one) => encodeExtensionProposal(one))
    const outcome = await control.proposeExtensions({ group, genesis, proposals: texts })
    // Scripts that continue with "extension sign" still find their file.
    const hasFile = typedNames.length === 1 && names.length === 1 && !existsSync(options.output)
    for (const proposal of hasFile ? proposals : [])
      await writeProposal(options.output, { group, genesis, proposal, signatures: [] })
    return { ...outcome, names, group: named?.name ?? `group ${group}`, hasFile }
  })
}

/** In the order of the table, in which each stands after the one that it needs. */
async function namesToPropose(
  client: Client,
  wanted: readonly ExtensionName[],
): Promise<readonly ExtensionName[]> {
  const known = recordOf(await client.request('getExtensions'))
  const needed = optionalExtensions().filter((one) =>
    wanted.some((name) => EXTENSIONS[name].needs === one),
  )
  const all = new Set([...wanted, ...needed])
  const names = extensionNames().filter((one) => all.has(one) && !recordOf(known[one])['isOn'])
  // If all are on, this says so.
  for (const name of names.length === 0 ? wanted : names) {
    if (!names.some((one) => one === EXTENSIONS[name].needs)) await assertPossible(client, { name })
  }
  return names
}
