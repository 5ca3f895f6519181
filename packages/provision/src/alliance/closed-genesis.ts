import type { GroupPlan } from '@bcos-ts/alliance/agent'
import { ethereumKeys } from '../build-chain/ethereum.ts'

/** The end of a genesis file that closes its group. Empty for an open one. */
export function closedSection(closed: GroupPlan['genesis']['closed']): string {
  if (closed === undefined) return ''
  return `
[extensions]
    ; only registered accounts write, and the sealers decide by vote; C++ nodes cannot run this group
    closed_group=true
    approvals=${closed.approvals}
    ; the account of the organisation behind each node.N
${closed.members.map((member, index) => `    member.${index}=${member}`).join('\n')}
`
}

/** The same with the extension `ethereum`. Members of all releases must get the same block 0 from it. */
export function extensionsSection(
  closed: GroupPlan['genesis']['closed'],
  chainId: number | undefined,
): string {
  const section = closedSection(closed)
  if (chainId === undefined) return section
  return (section || '\n[extensions]\n') + ethereumKeys({ chainId, balances: [] })
}

/** The end of the genesis file of a group that the members have agreed on. */
export function sectionOfGroup({
  closed,
  ethereumChainId,
  hasHiddenTransfers,
  privateExtensions = [],
}: GroupPlan['genesis']): string {
  // Only closed alliances have these extensions, so the section exists.
  const hidden =
    hasHiddenTransfers === true ? '    hidden_transfers=true\n    hidden_assets_version=2\n' : ''
  const more = privateExtensions.map((name) => `    ${name}=true\n`).join('')
  return extensionsSection(closed, ethereumChainId) + hidden + more
}
