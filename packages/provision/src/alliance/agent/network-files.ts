/**
 * Writes the alliance's membership into a node's 2.x configuration: trusted authorities, peers, and allowed and denied
 * nodes.
 * @module
 */
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { endpointOf } from '@bcos-ts/alliance'
import type { NetworkPlan } from '@bcos-ts/alliance/agent'
import { editTextFile, equalBytes, fromHex } from '@bcos-ts/common'
import { replaceFile } from '@bcos-ts/common/internal/files'
import { certificatesToPem, parseCertificate } from '@bcos-ts/crypto/certificate'
import { parseNodeConfig, savePeers } from '@bcos-ts/node'
import { withKeys } from '@bcos-ts/protocol/ini'
import { UnwritableFileError } from '@bcos-ts/shell'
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
  const before = readFileSync(config)
  const certificates = authorities.map((digits) => parseCertificate(fromHex(digits)))
  const isRenewed = replaceIfNew(join(conf, isGuomi ? 'gmca.crt' : 'ca.crt'), () =>
    certificatesToPem(...certificates),
  )
  const problem = savePeers(config, [...new Set(peers.map(endpointOf))])
  if (problem !== undefined) throw new UnwritableFileError(config, problem)
  const lists = [
    { section: '[certificate_whitelist]', prefix: 'cal', values: nodeIds },
    { section: '[certificate_blacklist]', prefix: 'crl', values: revokedIds },
    ...(forwarding === undefined ? [] : forwardingLists(forwarding)),
  ]
  replaceIfNew(config, (text) => {
    // An editor empties the file before it writes. Replacing the file at that moment would lose all settings.
    parseNodeConfig(text, config)
    return lists.reduce(withNodes, withTunnels(text))
  })
  return isRenewed || !equalBytes(readFileSync(config), before)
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

function replaceIfNew(file: string, edit: (text: string) => string): boolean {
  const before = readFileSync(file)
  const after = editTextFile(before, edit)
  if (equalBytes(before, after)) return false
  replaceFile(file, after, statSync(file).mode)
  return true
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
