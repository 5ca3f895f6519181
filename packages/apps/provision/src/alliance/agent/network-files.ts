/**
 * Writes the alliance's membership into a node's 2.x configuration: trusted authorities, peers, and allowed and denied
 * nodes.
 * @module
 */
import { join } from 'node:path'
import { endpointOf } from '@bcos-ts/alliance/internal'
import type { NetworkPlan } from '@bcos-ts/alliance/internal/agent'
import { fromHex, messageOf } from '@bcos-ts/common/internal'
import { editFile } from '@bcos-ts/common/internal/files'
import { certificatesToPem, parseCertificate } from '@bcos-ts/crypto/certificate'
import { writePeers } from '@bcos-ts/node/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { UnwritableFileError } from '@bcos-ts/shell/internal'
import { filesOf } from '../settings.ts'

/**
 * Updates the node's CA file and `config.ini` from the plan. Returns whether a file changed, in which case the node
 * must reload them.
 */
export function writeNetworkFiles(
  folder: string,
  { authorities, nodeIds, revokedIds, peers, forwarding }: NetworkPlan,
  { isGuomi }: { readonly isGuomi: boolean },
): boolean {
  const { conf, config } = filesOf(folder)
  const certificates = authorities.map((digits) => parseCertificate(fromHex(digits)))
  const lists = [
    { section: '[certificate_whitelist]', prefix: 'cal', values: nodeIds },
    { section: '[certificate_blacklist]', prefix: 'crl', values: revokedIds },
    ...(forwarding === undefined ? [] : forwardingLists(forwarding)),
  ]
  const edit = (text: string): string => lists.reduce(withNodes, withTunnels(text))
  // An editor can make this write fail. It comes first, so that the next attempt still reports a new CA file.
  const isChanged = writeConfig(config, [...new Set(peers.map(endpointOf))], edit)
  const caFile = join(conf, isGuomi ? 'gmca.crt' : 'ca.crt')
  return editFile(caFile, () => certificatesToPem(...certificates)) || isChanged
}

function writeConfig(
  file: string,
  peers: readonly string[],
  edit: (text: string) => string,
): boolean {
  try {
    return writePeers(file, peers, edit)
  } catch (error) {
    throw new UnwritableFileError(file, messageOf(error), error)
  }
}

function forwardingLists({
  groups,
  from,
}: Required<NetworkPlan>['forwarding']): readonly NodeSection[] {
  const section = '[forwarding]'
  return [
    {
      section,
      prefix: 'group',
      values: Array.from(groups, ([id, nodes]) => `${id}:${nodes.join()}`),
    },
    { section, prefix: 'from', values: from === undefined ? [] : [from] },
  ]
}

/** Adds `enable_tunnels=true` to the text of `config.ini`, unless the operator has already set that key. */
export function withTunnels(text: string): string {
  return /^\s*enable_tunnels\s*=/m.test(text)
    ? text
    : withKeys(text, 'p2p', { enable_tunnels: 'true' })
}

interface NodeSection {
  readonly section: string
  readonly prefix: string
  readonly values: readonly string[]
}

/** Replaces all `PREFIX.N` entries in an INI text with `values`. Comments and other lines stay unchanged. */
function withNodes(text: string, { section, prefix, values }: NodeSection): string {
  const isEntry = new RegExp(String.raw`^\s*${prefix}\.\d+\s*=`)
  const lines = text.split('\n').filter((line) => !isEntry.test(line))
  const entries = values.map((value, index) => `    ${prefix}.${index}=${value}`)
  const place = lines.findIndex((line) => line.trim() === section)
  if (place >= 0) return lines.toSpliced(place + 1, 0, ...entries).join('\n')
  return entries.length === 0 ? text : [...lines, section, ...entries, ''].join('\n')
}
