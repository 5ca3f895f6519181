/**
 * The functions that the extension `hidden_settlement` adds to HiddenAsset 0x4002 (protocol/hidden-settlement).
 * @module
 */
import { concatBytes, EMPTY_BYTES, fromHex, toHex } from '@bcos-ts/common/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { removeAllManagers } from '../contracts/account-rows.ts'
import { assertUnrestricted } from '../contracts/unmanaged-contracts.ts'
import { builtIn, BY_OWN_VOTE } from '../framework/built-in-function.ts'
import { type NativeFunction } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import type { NativeHiddenSettlement, NativeHiddenTransfers } from '../native-hidden-transfers.ts'
import { hasOwnership } from '../ownership.ts'
import type { AssetBook } from './asset-book.ts'
import { finalRecord, keyOf } from './asset-records.ts'
import { accountKey, assetNamed } from './asset-rows.ts'
import { auditorOfRecord, KeyBook, keyOfRecord } from './keys.ts'
import { OfferBook, paymentOf, stateOf } from './offers.ts'
import {
  DETAILS,
  hasSettlement,
  KEY_CHANGES,
  OFFER_LISTS,
  OFFERS,
  settlementAccountOf,
  VAULTS,
} from './settlement-rows.ts'

const OWNER = 'owner of the account'
const NO_WORD = new Uint8Array(32)
/**
 * A name of letters, digits, `_`, `.`, `-` and Chinese characters. The UTF-8 of U+4000 to U+9FFF stands for Chinese, because classes of
 * Unicode differ between releases of Node.js.
 */
const PLAIN_NAME = /^(?:[\w.-]|[\u00E4-\u00E9][\u0080-\u00BF]{2})+$/
const UNIT_MAX = 10n ** 36n

export function settlementFunctions(
  book: AssetBook,
  proofs: NativeHiddenTransfers,
): readonly NativeFunction[] {
  const { settlement } = proofs
  if (settlement === undefined) return []
  return [
    ...vaultFunctions(book, settlement),
    ...offerFunctions(new OfferBook(book)),
    ...keyFunctions(new KeyBook(proofs, settlement)),
    ...listFunctions(),
  ].map(withSwitch)
}

function withSwitch(one: NativeFunction): NativeFunction {
  return { ...one, existsIn: (_, tables) => tables === undefined || hasSettlement(tables) }
}

function vaultFunctions(
  book: AssetBook,
  settlement: NativeHiddenSettlement,
): readonly NativeFunction[] {
  return [
    builtIn(
      'createBackedAsset(string asset, bytes auditor, address token, uint256 unit, address maker, address manager)',
      {
        administers: false,
        permission: 'HiddenVault',
        run(call, ...[asset, auditor, token, unit, maker, manager]) {
          const { suite } = call
          book.createV2(call, asset, auditor)
          // The caller must have the CREATE2 address of the vault's code. That address also proves which constructor has run: another one
          // could have given the reserve away.
          const code = suite.hash(settlement.vaultCode(suite.name))
          const vault = suite.hash(concatBytes(Uint8Array.of(0xff), fromHex(maker), NO_WORD, code))
          if (toHex(vault.subarray(12)) !== call.sender) refuse('only a vault can back an asset')
          if (!PLAIN_NAME.test(asset))
            refuse(
              'the name of a backed asset has only A-Z, a-z, 0-9, "_", ".", "-" and Chinese characters',
            )
          if (token === BALANCES_ADDRESS && call.hasEthereum !== true)
            refuse('only a group with the extension ethereum has a coin')
          if (unit === 0n || unit > UNIT_MAX) refuse('a unit is from 1 to 10^36')
          if (hasOwnership(call.tables)) assertUnrestricted(call, call.sender)
          VAULTS.put(call, keyOf(asset), { token, unit: String(unit), manager })
          // The creator of the vault could otherwise freeze the money of all holders.
          removeAllManagers(call, call.sender)
        },
      },
    ),
    builtIn('backingOf(string asset) view returns (address vault, address token, uint256 unit)', {
      criticalFields: () => [],
      run(call, asset) {
        const vault = VAULTS.find(call, keyOf(asset))
        if (vault === undefined) return [ZERO_ADDRESS, ZERO_ADDRESS, 0] as const
        return [assetNamed(call, asset).issuer, vault('token'), BigInt(vault('unit'))] as const
      },
    }),
  ]
}

function offerFunctions(offers: OfferBook): readonly NativeFunction[] {
  return [
    // One argument for the terms, because Solidity cannot call a function with many more.
    builtIn(
      'offer(string asset, address from, address to, bytes32 memo, bytes amounts, bytes proof, bytes note, bytes terms)',
      {
        administers: false,
        permission: OWNER,
        criticalFields: (asset, from, to) => [accountKey(asset, from), accountKey(asset, to)],
        run: (call, ...[asset, from, to, memo, amounts, proof, note, terms]) =>
          offers.offer(call, { asset, from, to, memo, amounts, proof, note }, terms),
      },
    ),
    builtIn(
      'settle(bytes32 id, bytes input) returns (string asset, address from, address to, bytes32 invoice)',
      {
        administers: false,
        permission: 'contract that the offer names',
        run: (call, id, input) => offers.settle(call, id, input),
      },
    ),
    builtIn(
      'swap(string asset, address from, address to, bytes32 invoice, bytes amounts, bytes proof, bytes note, bytes32 id)',
      {
        administers: false,
        permission: 'receiver of the offer',
        criticalFields: (asset, from, to) => [accountKey(asset, from), accountKey(asset, to)],
        run: (call, ...[asset, from, to, memo, amounts, proof, note, id]) =>
          offers.swap(call, id, { asset, from, to, memo, amounts, proof, note }),
      },
    ),
    builtIn('release(bytes32 id)', {
      administers: false,
      permission: 'receiver of the offer; anyone when it has expired or is void',
      criticalFields: (id) => [toHex(id.subarray(0, 20))],
      run: (call, id) => offers.release(call, id),
    }),
    builtIn(
      'offerOf(bytes32 id) view returns (string state, string asset, address to, bytes32 memo, bytes statement, bytes terms, uint256 blockNumber, uint256 endBlock)',
      {
        criticalFields: () => [],
        run(call, id) {
          const offer = OFFERS.find(call, toHex(id))
          if (offer === undefined)
            return ['', '', ZERO_ADDRESS, NO_WORD, EMPTY_BYTES, EMPTY_BYTES, 0, 0] as const
          const { asset, to, memo } = paymentOf(offer)
          const bytes = [fromHex(offer('points')), fromHex(offer('terms'))] as const
          const blocks = [BigInt(offer('block')), BigInt(offer('end_block'))] as const
          return [stateOf(call, offer), asset, to, memo, ...bytes, ...blocks] as const
        },
      },
    ),
  ]
}

function keyFunctions(keys: KeyBook): readonly NativeFunction[] {
  return [
    builtIn('announceKey(string asset, address owner, bytes viewingKey)', {
      administers: false,
      permission: OWNER,
      criticalFields: (asset, owner) => [accountKey(asset, owner)],
      run: (call, asset, owner, key) => keys.announce(call, [asset, owner], key),
    }),
    builtIn('tallyRecords(string asset, address owner)', {
      administers: false,
      permission: OWNER,
      criticalFields: (asset, owner) => [accountKey(asset, owner)],
      run: (call, asset, owner) => keys.tally(call, [asset, owner]),
    }),
    builtIn(
      'replaceKey(string asset, address owner, bytes balance, bytes link, bytes proof, bytes note)',
      {
        administers: false,
        permission: OWNER,
        criticalFields: (asset, owner) => [accountKey(asset, owner)],
        run: (call, ...[asset, owner, balance, link, proof, note]) =>
          keys.replace(call, [asset, owner], { balance, link, proof, note }),
      },
    ),
    builtIn('allowAuditor(string asset, bytes auditor) returns (int256 code)', {
      administers: BY_OWN_VOTE,
      permission:
        'the committee or the sealers, by vote; without the extension ownership, the access list of _sys_config_',
      run: (call, asset, key) => keys.allowAuditor(call, asset, key),
    }),
    builtIn('replaceAuditor(string asset, bytes auditor, bytes link, bytes proof)', {
      administers: false,
      permission: 'two of: creator of the asset, old key, group',
      run: (call, ...[asset, key, link, proof]) =>
        keys.replaceAuditor(call, asset, key, { link, proof }),
    }),
  ]
}

function listFunctions(): readonly NativeFunction[] {
  return [
    builtIn(
      'standingOf(string asset, address owner) view returns (uint256 offers, bytes openOffers, uint256 keyChanges, bytes nextKey, uint256 tallied, bytes tally)',
      {
        criticalFields: (asset, owner) => [accountKey(asset, owner)],
        run(call, asset, owner) {
          const of = settlementAccountOf(call, [asset, owner])
          const offers = [BigInt(of('offers')), fromHex(of('open_offers'))] as const
          const keys = [BigInt(of('key_changes')), fromHex(of('next_key'))] as const
          return [...offers, ...keys, BigInt(of('tallied')), fromHex(of('tally'))] as const
        },
      },
    ),
    builtIn('offerAt(string asset, address owner, uint256 index) view returns (bytes32 id)', {
      criticalFields: () => [],
      run: (call, ...place) =>
        fromHex(OFFER_LISTS.find(call, keyOf(...place))?.('offer') ?? refuse('unknown offer')),
    }),
    builtIn(
      'keyChangeAt(string asset, address owner, uint256 index) view returns (uint256 blockNumber, bytes oldKey, bytes newKey, bytes link)',
      {
        criticalFields: () => [],
        run(call, ...place) {
          const of = KEY_CHANGES.find(call, keyOf(...place)) ?? refuse('unknown change of a key')
          return [
            BigInt(of('block')),
            fromHex(of('old_key')),
            fromHex(of('new_key')),
            fromHex(of('link')),
          ] as const
        },
      },
    ),
    builtIn(
      'paymentAt(string asset, address owner, uint256 index) view returns (uint256 blockNumber, address from, address to, bytes32 memo, uint256 amount, bytes amounts, bytes keys, bytes32 offerId)',
      {
        criticalFields: () => [],
        run(call, ...[asset, owner, index]) {
          const id = [asset, owner] as const
          const { blockNumber, from, to, memo, amount, amounts } = finalRecord(call, id, index)
          const keys = concatBytes(keyOfRecord(call, id, index), auditorOfRecord(call, id, index))
          const offer = DETAILS.find(call, keyOf(...id, index))?.('offer') ?? ''
          return [
            blockNumber,
            from,
            to,
            memo,
            amount,
            amounts,
            keys,
            offer === '' ? NO_WORD : fromHex(offer),
          ] as const
        },
      },
    ),
  ]
}
