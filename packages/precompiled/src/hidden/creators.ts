/**
 * Who counts as the creator of an asset when its auditor is replaced (protocol/hidden-settlement §5, §10).
 * @module
 */
import { type ByteText, fromHex, textToBytes, toHex } from '@bcos-ts/common'
import { accountTable, type Address, EXTENSION_KEYS } from '@bcos-ts/protocol/internal'
import { actingAccount } from '@bcos-ts/protocol/internal/groups'
import { fieldOf } from '../contracts/rows.ts'
import { committedConfig } from '../contracts/system-config.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { committedValues, hasOwnership } from '../ownership.ts'
import { assetNamed, type Tables } from './asset-rows.ts'
import { decidesAlone } from './consent.ts'
import { vaultManager } from './settlement-rows.ts'

const WORD = 32
const ADDRESS_BYTES = 20

/** The code of a contract of `asset create`. Its constructor has written two values into it, as words at these places. */
interface IssuerCode {
  readonly bytes: number
  readonly issuerAt: readonly [getter: number, check: number]
  readonly decimalsAt: number
  /** The hash of the code with zeros in the three places, in the suite for which it was compiled. */
  readonly hash: string
}

/** `HiddenIssuer`, `PublicAsset` and `RedeemableAsset`, each for the standard and the national suite. This list is a rule of the chain. */
const ISSUER_CODES: readonly IssuerCode[] = [
  {
    bytes: 1076,
    issuerAt: [116, 405],
    decimalsAt: 179,
    hash: 'f3f31fedf4198a540824bf53d6006904af32d5e57507d63d5a7b8adf71a67cb3',
  },
  {
    bytes: 1073,
    issuerAt: [169, 401],
    decimalsAt: 86,
    hash: '339af9ac1709da1c917ac57ad4fd0c487ac322964aefb7e3a684b0d3d099d551',
  },
  {
    bytes: 2192,
    issuerAt: [273, 772],
    decimalsAt: 357,
    hash: '0bb8751a470b93dc213a357faaadc6e76736c3b0e4d501471dfe79c8b0d36765',
  },
  {
    bytes: 2189,
    issuerAt: [470, 797],
    decimalsAt: 258,
    hash: '2019be45625c06adc838af815612069a569ac0b0c96132d96c15c19533e73909',
  },
  {
    bytes: 2330,
    issuerAt: [300, 818],
    decimalsAt: 384,
    hash: '94cc67ab3d492da71695f5f1a16a042d80544c8e9a21c7e3ee568edd2fd2bc55',
  },
  {
    bytes: 2327,
    issuerAt: [518, 856],
    decimalsAt: 285,
    hash: '11d9ae11dbe690e8273195814352dbe78b9f0752b0734e195167a1008be4da6b',
  },
]

/**
 * Whether the extension `asset_creators` applies. It needs `ownership`: without that, any account can be the group, so the creator would
 * decide alone.
 */
function hasAssetCreators({ tables }: Tables): boolean {
  return (
    committedConfig(tables, EXTENSION_KEYS.asset_creators) !== undefined && hasOwnership(tables)
  )
}

/** The caller whose agreement to a new auditor is that of the creator. */
export function creatorOf(call: NativeFrame, asset: ByteText): Address {
  const { issuer } = assetNamed(call, asset)
  const manager = vaultManager(call, asset)
  if (manager !== undefined || !hasAssetCreators(call)) return manager ?? issuer
  return accountBehind(call, issuer) ?? issuer
}

/**
 * Whether the group's only voter is also the creator of the asset. If the creator has got a new root key, its successor is compared with
 * the voter.
 */
export function isOnlyVoter(call: NativeFrame, creator: Address): boolean {
  if (decidesAlone(call, creator)) return true
  if (!hasAssetCreators(call)) return false
  return decidesAlone(call, actingAccount(creator, committedValues(call.tables)) ?? creator)
}

/** The only account that can issue through a contract of `asset create`. `undefined` for any other address. */
function accountBehind(
  { tables, rules, suite }: NativeFrame,
  contract: Address,
): Address | undefined {
  const [row] = tables.open(accountTable(contract))?.select('code') ?? []
  if (row === undefined) return undefined
  const code = (rules.storesCodeAsHex ? fromHex : textToBytes)(fieldOf(row, 'value'))
  const known = ISSUER_CODES.find(({ bytes }) => bytes === code.length)
  if (known === undefined) return undefined
  const [named, checked] = known.issuerAt.map((at) =>
    toHex(code.subarray(at + WORD - ADDRESS_BYTES, at + WORD)),
  )
  const blank = Uint8Array.from(code)
  for (const at of [...known.issuerAt, known.decimalsAt]) blank.fill(0, at, at + WORD)
  return named === checked && toHex(suite.hash(blank)) === known.hash ? named : undefined
}
