/**
 * Proposes extensions to the members of an alliance, through the agent of an organisation.
 * @module
 */
import { existsSync } from 'node:fs'
import type { InboxOutcome } from '@bcos-ts/alliance'
import { bareHex } from '@bcos-ts/common/internal'
import {
  encodeExtensionProposal,
  type ExtensionName,
  GROUP_ID_MAX,
} from '@bcos-ts/protocol/internal'
import { extensionNames, EXTENSIONS, optionalExtensions } from '@bcos-ts/protocol/internal/groups'
import type { Client } from '@bcos-ts/sdk'
import { localTokenOf, readAccess, wholeNumber } from '@bcos-ts/shell/internal'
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
  /** The group's name. */
  readonly group: string
  /** Whether a proposal file was also written to `output`. */
  readonly hasFile: boolean
}

/**
 * Proposes extensions to a group's members through the agent. Skips those that are already enabled, and adds their
 * prerequisites. Resolves with `undefined` if the group is not a closed group of an organisation, in which case the
 * signatures must be collected in a file. Throws `CLI_…` and `ALLIANCE_…`.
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
    // For a single extension, also write the proposal file, so that scripts which go on with "extension sign" still
    // work.
    const hasFile = typedNames.length === 1 && names.length === 1 && !existsSync(options.output)
    for (const proposal of hasFile ? proposals : [])
      await writeProposal(options.output, { group, genesis, proposal, signatures: [] })
    return { ...outcome, names, group: named?.name ?? `group ${group}`, hasFile }
  })
}

/**
 * Returns the `wanted` extensions and their prerequisites, without those that are enabled. Each comes after its
 * prerequisite.
 */
async function namesToPropose(
  client: Client,
  wanted: readonly ExtensionName[],
): Promise<readonly ExtensionName[]> {
  const known = await client.getExtensions()
  const needed = [...optionalExtensions(), 'safe_rules' as const].filter((one) =>
    wanted.some((name) => EXTENSIONS[name].needs === one),
  )
  const all = new Set([...wanted, ...needed])
  const names = extensionNames().filter((one) => all.has(one) && known[one]?.isOn !== true)
  // If all are enabled already, check the wanted ones anyway, so that the user gets an error which says so.
  for (const name of names.length === 0 ? wanted : names) {
    if (!names.some((one) => one === EXTENSIONS[name].needs)) await assertPossible(client, { name })
  }
  return names
}
