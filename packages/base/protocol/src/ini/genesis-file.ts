import { fromHex } from '@bcos-ts/common'
import { ETHEREUM_CHAIN_ID_MAX, type GenesisAccount } from '../ethereum/extension.ts'
import { extensionListsOf } from '../extensions/fields.ts'
import { isPlainExtension } from '../extensions/genesis.ts'
import { type ExtensionName, extensionNames, EXTENSIONS } from '../extensions/table.ts'
import { DOCUMENT_DAYS_MAX, VIEWING_KEY } from '../extensions/terms.ts'
import { PART_NAME } from '../genesis.ts'
import { GENESIS_DEFAULTS, type GenesisParameters, type VersionRules } from '../index.ts'
import { GROUP_ID_MAX, TX_COUNT_LIMIT_DEFAULT } from '../limits.ts'
import { withHiddenTransfers } from '../version.ts'
import { EmptyGenesisError } from './errors.ts'
import { type IniEntry, type IniFile, parseIni } from './ini.ts'

const ANY = { min: 1, max: Number.MAX_SAFE_INTEGER }
const APPROVALS_MAX = 1000

/** Content of `group.N.genesis`, which must be equal on all members of the group (protocol/files §2, protocol/blocks §6). */
export interface GenesisFile {
  readonly genesis: GenesisParameters
  /** Event subscriptions are also configured here (protocol/channel §1). 0 means no limit. */
  readonly eventBlockRangeMax: number
  readonly eventBlocksPerPass: number
  readonly ini: IniFile
}

/**
 * `rules` are those of the chain's format version, by default 2.9. Throws `CONFIG_SYNTAX`, `CONFIG_INVALID_VALUE` or
 * `CONFIG_MISSING_KEY`.
 */
export function parseGenesisFile(text: string, file: string, rules?: VersionRules): GenesisFile {
  const ini = parseIni(text, file)
  if (ini.isEmpty) throw new EmptyGenesisError(file)
  const sealers = sealersOf(ini)
  ini.oneOf('state.type', 'storage', ['storage'])
  const genesis: GenesisParameters = {
    groupId: ini.integer('group.id', 1, { min: 1, max: GROUP_ID_MAX }),
    sealers,
    consensusType: ini.oneOf('consensus.consensus_type', 'pbft', ['pbft', 'rpbft', 'raft']),
    timestamp: timestampOf(ini),
    txCountLimit: ini.integer('consensus.max_trans_num', TX_COUNT_LIMIT_DEFAULT, ANY),
    txGasLimit: ini.integer('tx.gas_limit', GENESIS_DEFAULTS.txGasLimit, ANY),
    consensusTimeout: ini.integer('consensus.consensus_timeout', 3, ANY),
    epochSealerCount: ini.integer('consensus.epoch_sealer_num', sealers.length, ANY),
    epochBlockCount: ini.integer(
      'consensus.epoch_block_num',
      GENESIS_DEFAULTS.epochBlockCount,
      ANY,
    ),
    isFreeStorage: ini.boolean('evm.enable_free_storage', false) && rules?.hasEvmFlags !== false,
    rules: withExtensions(ini, rules),
    ...closedOf(ini),
    ...engineOf(ini),
    ...ethereumOf(ini),
    ...extensionListsOf(plainExtensionsIn(ini)),
    ...termsOf(ini),
    ...ownerOf(ini),
  }
  return {
    genesis,
    eventBlockRangeMax: ini.integer('event_filter.max_block_range', 0, { ...ANY, min: 0 }),
    eventBlocksPerPass: ini.integer('event_filter.max_block_per_process', 3, { ...ANY, min: 0 }),
    ini,
  }
}

function plainExtensionsIn(ini: IniFile): ReadonlySet<ExtensionName> {
  const isOn = (name: ExtensionName, byDefault = false): boolean =>
    ini.boolean(`extensions.${name}`, byDefault)
  // Every new genesis has this key, so that a group whose extensions are added by hand gets the rules too.
  const hasOwnership =
    ini.boolean('tx.ownership', false) && EXTENSIONS.ownership.includedIn?.some((one) => isOn(one))
  // An owner implies its rules, so that a new genesis file has no section [extensions] until its user adds one.
  const hasOwner = ini.entry('group.owner') !== undefined
  const implied: Partial<Record<ExtensionName, boolean | undefined>> = {
    ownership: hasOwnership,
    safe_rules: hasOwner,
    safe_rules_2: hasOwner && ini.boolean('group.safe_rules_2', false),
  }
  return new Set(
    extensionNames().filter((name) => isPlainExtension(name) && isOn(name, implied[name])),
  )
}

function termsOf(ini: IniFile): Pick<GenesisParameters, 'terms'> {
  const documentDays = ini.integer('extensions.document_days', 0, {
    min: 0,
    max: DOCUMENT_DAYS_MAX,
  })
  const entry = ini.entry('extensions.required_auditor')
  const auditor = entry?.value.toLowerCase().replace(/^0x/, '')
  if (entry !== undefined && !VIEWING_KEY.test(auditor ?? ''))
    throw ini.invalid(entry, 'a public viewing key of 66 hexadecimal digits')
  if (documentDays === 0 && auditor === undefined) return {}
  return { terms: { ...(documentDays > 0 && { documentDays }), ...(auditor && { auditor }) } }
}

function withExtensions(ini: IniFile, rules: VersionRules | undefined): VersionRules | undefined {
  const version = ini.integer('extensions.hidden_assets_version', 1, { min: 1, max: 2 })
  if (!ini.boolean('extensions.hidden_transfers', false)) return rules
  return { ...withHiddenTransfers(rules), ...(version === 2 && { hasHiddenAssetsV2: true }) }
}

function closedOf(ini: IniFile): Pick<GenesisParameters, 'closed'> {
  if (!ini.boolean('extensions.closed_group', false)) return {}
  const rule = ini.text('extensions.approvals', 'majority')
  const approvals =
    rule === 'majority' || rule === 'all'
      ? rule
      : ini.integer('extensions.approvals', 1, { min: 1, max: APPROVALS_MAX })
  const members = ini.list('extensions', 'member').map((entry) => accountIn(ini, entry))
  return { closed: { approvals, members } }
}

function ownerOf(ini: IniFile): Pick<GenesisParameters, 'owner'> {
  const entry = ini.entry('group.owner')
  return entry === undefined ? {} : { owner: accountIn(ini, entry) }
}

function accountIn(ini: IniFile, entry: IniEntry): string {
  const account = entry.value.toLowerCase().replace(/^0x/, '')
  if (/^[0-9a-f]{40}$/.test(account)) return account
  throw ini.invalid(entry, 'an account of 40 hexadecimal digits')
}

function ethereumOf(ini: IniFile): Pick<GenesisParameters, 'ethereum'> {
  // Outside of [extensions], because every new genesis has it. It has no effect on a group of 2.x.
  const hasDirectCalls = ini.boolean('tx.direct_calls', false)
  if (!ini.boolean('extensions.ethereum', false)) return {}
  const key = 'extensions.ethereum_chain_id'
  ini.required(key, 'a number that no other chain has')
  const chainId = ini.integer(key, 1, { min: 1, max: ETHEREUM_CHAIN_ID_MAX })
  const balances = ini.list('extensions', 'balance').map((entry) => {
    const [, account, wei] = /^(?:0x)?([0-9a-f]{40})\s*:\s*(\d{1,78})$/i.exec(entry.value) ?? []
    if (account !== undefined && wei !== undefined)
      return [account.toLowerCase(), BigInt(wei)] as const
    throw ini.invalid(entry, 'an account of 40 hexadecimal digits, a colon and an amount in wei')
  })
  const hasCreate2Deployer = ini.boolean('extensions.create2_deployer', false)
  const accounts = accountsOf(ini)
  return {
    ethereum: {
      chainId,
      balances,
      ...(hasDirectCalls && { hasDirectCalls }),
      ...(hasCreate2Deployer && { hasCreate2Deployer }),
      ...(accounts.length > 0 && { accounts }),
    },
  }
}

const ACCOUNT = /^(?:0x)?([\da-f]{40})\s*:\s*(\d{1,20})(?:\s*:\s*(?:0x)?([\da-f]*))?$/
const SLOT = /^(?:0x)?([\da-f]{40})\s*:\s*(0x[\da-f]{1,64})\s*:\s*(0x[\da-f]{1,64})$/

function accountsOf(ini: IniFile): readonly GenesisAccount[] {
  const accounts = ini.list('extensions', 'account').map((entry) => {
    const [, address, nonce = '', code = ''] = ACCOUNT.exec(entry.value.toLowerCase()) ?? []
    if (address === undefined || code.length % 2 === 1) {
      throw ini.invalid(entry, 'ACCOUNT:NONCE or ACCOUNT:NONCE:CODE, with hexadecimal code')
    }
    const storage: (readonly [bigint, bigint])[] = []
    return { address, nonce: BigInt(nonce), code: fromHex(code), storage }
  })
  const slots = new Map(accounts.map(({ address, storage }) => [address, storage]))
  for (const entry of ini.list('extensions', 'slot')) {
    const [, address = '', slot = '', value = ''] = SLOT.exec(entry.value.toLowerCase()) ?? []
    const storage = slots.get(address)
    if (storage === undefined)
      throw ini.invalid(entry, 'ACCOUNT:0xSLOT:0xVALUE, for an account that has a line account.N')
    storage.push([BigInt(slot), BigInt(value)])
  }
  return accounts
}

function engineOf(ini: IniFile): Pick<GenesisParameters, 'engine'> {
  const entry = ini.entry('consensus.engine')
  if (entry === undefined || entry.value === '') return {}
  const engine = entry.value.toLowerCase()
  if (PART_NAME.test(engine)) return { engine }
  throw ini.invalid(entry, 'the name of an engine: letters, digits and hyphens')
}

function sealersOf(ini: IniFile): string[] {
  return ini.list('consensus', 'node').map((entry) => {
    const id = entry.value.toLowerCase()
    if (!/^[0-9a-f]{128}$/.test(id)) throw ini.invalid(entry, 'a node id of 128 hexadecimal digits')
    return id
  })
}

function timestampOf(ini: IniFile): bigint {
  const entry = ini.entry('group.timestamp')
  if (entry === undefined) return GENESIS_DEFAULTS.timestamp
  if (!/^\d{1,19}$/.test(entry.value)) throw ini.invalid(entry, 'milliseconds since 1970')
  return BigInt(entry.value)
}
