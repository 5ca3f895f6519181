/**
 * The files of the nodes. They are the shipping templates, with only the keys that a feature needs.
 * @module
 */
import { genesisText, settingsText } from '@bcos-ts/node/internal'
import { SUPPORTED_VERSION_DEFAULT } from '@bcos-ts/protocol/internal'
import type { DatabaseServer } from '@bcos-ts/testing/servers'
import { type AccountName, ACCOUNTS, type Features, type GroupId, MEMBERS } from './plan.ts'

/** What each account has in a genesis with the extension `ethereum`. */
export const GENESIS_COINS: bigint = 10n ** 24n
/** Runs are short, so rotations and snapshots must come more often than by default. */
const EPOCH_BLOCKS = 5
const SNAPSHOT_BLOCKS = 24

export interface NodePlace {
  readonly features: Features
  /** Where the first node keeps its groups, if not in its folder. */
  readonly database?: { readonly server: DatabaseServer; readonly name: string } | undefined
}

const KEPT_BLOCKS = 12

/** The number of nodes in a group. rPBFT has one that rests. */
export const nodesOf = ({ isSingle, groups }: Features, id: GroupId): number =>
  isSingle ? 1 : groups[id].consensus === 'rpbft' ? 5 : 4

/** Whether a group continues while one sealer cheats, or has lost its votes. */
export const bearsFaults = (features: Features, id: GroupId): boolean =>
  !features.isSingle &&
  !(features.groups[id].consensus === 'rpbft' && features.hasSmallEpochs === true)

export function membersOf(features: Features, id: GroupId): readonly AccountName[] {
  return MEMBERS.slice(0, features.groups[id].access === 'closed' ? nodesOf(features, id) : 3)
}

export function configText({ suite }: Features, size: number): string {
  const peers = Array.from({ length: size }, (_, index) => `node.${index}=n${index}:30300`)
  const chain = ['[chain]', `sm_crypto=${suite === 'guomi'}`]
  return [
    '[p2p]',
    ...peers,
    ...chain,
    '[compatibility]',
    `supported_version=${SUPPORTED_VERSION_DEFAULT}`,
  ].join('\n')
}

export function genesisOf(
  features: Features,
  groupId: GroupId,
  {
    sealers,
    addressOf,
  }: { readonly sealers: readonly string[]; addressOf(this: void, name: AccountName): string },
): string {
  const { consensus, access, hasEthereum, hasHidden, settles, tableOwners } =
    features.groups[groupId]
  let text = genesisText({
    groupId,
    sealers,
    consensus,
    timestamp: 1_700_000_000_000n,
    isFreeStorage: false,
  })
  if (consensus === 'rpbft')
    text = withKeys(text, {
      epoch_sealer_num: bearsFaults(features, groupId) ? 4 : 3,
      epoch_block_num: EPOCH_BLOCKS,
    })
  if (features.isOlder === true) text = withKeys(text, { direct_calls: 'false' })
  const balances = ACCOUNTS.map(
    (name, index) => `balance.${index}=0x${addressOf(name)}:${GENESIS_COINS}`,
  )
  const members = membersOf(features, groupId).map(
    (name, index) => `member.${index}=${addressOf(name)}`,
  )
  const accounts = [
    'work_receipts=true',
    'create2_deployer=true',
    `account.0=0x${addressOf(ACCOUNTS[0])}:0`,
    `account.1=0x${'c0'.repeat(20)}:1:0x00`,
    `slot.0=0x${'c0'.repeat(20)}:0x1:0x2`,
  ]
  const extensions = [
    ...(hasEthereum ? ['ethereum=true', `ethereum_chain_id=${7000 + groupId}`, ...balances] : []),
    ...(hasEthereum && features.isOlder !== true ? accounts : []),
    ...(hasHidden ? ['hidden_transfers=true', 'hidden_assets_version=2'] : []),
    ...(features.groups[groupId].ownership === undefined ? [] : ['ownership=false']),
    ...(settles === undefined
      ? []
      : ['hidden_settlement=true', `asset_creators=${features.isOlder !== true}`]),
    ...(access === 'closed' ? ['closed_group=true', ...members] : []),
    ...(access === 'closed' && tableOwners !== undefined ? [`${tableOwners}=true`] : []),
    ...(access === 'closed' && features.groups[groupId].hasDocuments ? ['documents=true'] : []),
  ]
  return [text, '[extensions]', ...extensions].join('\n')
}

export function settingsOf(
  { features, database }: NodePlace,
  groupId: GroupId,
  position: number,
): string {
  const first = position === 0 ? features.first : 'plain'
  const execution = [
    '[tx_execute]',
    ...(first === 'lanes' ? ['lanes=8'] : []),
    ...(first === 'own thread' ? ['own_thread=true'] : []),
    ...(features.isLenient ? ['refuse_undone_writes=false'] : []),
    features.setting ?? '',
  ].join('\n')
  const archive = `[storage]\narchive=../archive\nkeep_blocks=${KEPT_BLOCKS}`
  const complete = (text: string): string =>
    (position === 0 && features.isArchiving ? text.replace('[storage]', archive) : text) + execution
  if ((first === 'postgres' || first === 'mysql') && database !== undefined) {
    const { port, user, password } = database.server
    const access = { db_port: port, db_username: user, db_passwd: encodeURIComponent(password) }
    return complete(withKeys(settingsText(first, `${database.name}_${groupId}`), access))
  }
  const { hasSnapshots } = features.groups[groupId]
  const snapshots = `[sync]\nsnapshot_interval=${SNAPSHOT_BLOCKS}\nsnapshot_from=${SNAPSHOT_BLOCKS}`
  return complete(hasSnapshots ? settingsText().replace('[sync]', snapshots) : settingsText())
}

function withKeys(text: string, keys: Readonly<Record<string, string | number>>): string {
  return text.replaceAll(/^( *(\w+))=.*$/gm, (line, start: string, key: string) =>
    key in keys ? `${start}=${keys[key]}` : line,
  )
}
