import type { ConsensusType } from '../genesis.ts'
import type { NewGroup } from '../ports/node-management.ts'
import type { Address, NodeId } from '../primitives.ts'

const ABOUT_OWNER =
  '    ; administers the group until it founds a committee; with it the group has safe_rules, which C++ nodes cannot run\n'

/** For a C++ node, a key before the first section is a section too. It refuses the second `consensus` as a duplicate. */
const CPP_GUARD = `; C++ nodes cannot run this group, and would start a separate chain. The next line makes them refuse this file
; with "duplicate section name". It changes no hash. Run bcos-ts instead of removing it.
consensus=only with bcos-ts

`

/** Adds the line that stops a C++ node to a new genesis file, if the file has an owner or extensions. */
export function withCppGuard(genesis: string): string {
  return /^(?: *owner=|\[extensions\])/m.test(genesis) ? CPP_GUARD + genesis : genesis
}

/** Variable values of a genesis. The others have the defaults of 2.x. */
export interface GenesisChoices extends NewGroup {
  readonly sealers: readonly NodeId[]
  readonly consensus: ConsensusType
  /** Name of a custom consensus engine. */
  readonly engine?: string | undefined
  /** The account that administers the group. It switches `safe_rules` and `safe_rules_2` on. */
  readonly owner?: Address | undefined
}

/** Creates `group.N.genesis`, which is equal on all members and never changes (protocol/files §2). */
export function genesisText(choices: GenesisChoices): string {
  const { groupId, sealers, consensus, engine, timestamp, isFreeStorage, owner } = choices
  const ownerLines =
    owner === undefined ? '' : `${ABOUT_OWNER}    owner=${owner}\n    safe_rules_2=true\n`
  return `[consensus]
    ; pbft, rpbft or raft
    consensus_type=${consensus}${engine === undefined || engine === consensus ? '' : `\n    engine=${engine}`}
    ; most transactions in a block
    max_trans_num=1000
    ; seconds until the next node takes the lead, at least 3
    consensus_timeout=3
    ; rpbft: how many nodes seal at a time, and for how many blocks
    epoch_sealer_num=${sealers.length}
    epoch_block_num=1000
    ; the sealers of block 0, by node id
${sealers.map((id, index) => `    node.${index}=${id}`).join('\n')}

[state]
    type=storage

[tx]
    ; most gas that a transaction may use
    gas_limit=300000000
    ; only with extensions.ethereum: no contract administers the group in the name of a signer
    direct_calls=true
    ; only in a closed group or with hidden transfers: retired keys do nothing, and nobody locks the money of others
    ownership=true

[group]
    id=${groupId}
    ; of block 0, milliseconds since 1970
    timestamp=${timestamp}
${ownerLines}
[evm]
    enable_free_storage=${isFreeStorage}
`
}
