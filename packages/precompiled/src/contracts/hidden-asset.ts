/**
 * HiddenAsset 0x4002 (protocol/hidden-transfers §6): assets whose balances and payments are encrypted. Only groups that switch
 * it on in their genesis have it.
 * @module
 */
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal'
import { native, type NativeContract, type NativeFunction } from '../framework/declaration.ts'
import type { NativeHiddenTransfers } from '../native-hidden-transfers.ts'
import { AssetBook } from './hidden-asset-book.ts'
import { finalRecord, holderAt, holderCount, payerOf, recordCount } from './hidden-asset-records.ts'
import { accountKey, accountOf, assetNamed, supplyOf } from './hidden-asset-rows.ts'
import { upgradeAsset, upgradeGroup, upgradeOf } from './hidden-asset-versions.ts'
import { settlementFunctions } from './hidden-settlement.ts'

const OWNER = 'owner of the account'
const ISSUER = 'issuer of the asset'

export function hiddenAsset(proofs: NativeHiddenTransfers): NativeContract {
  const book = new AssetBook(proofs)
  return {
    name: 'HiddenAsset',
    address: Number.parseInt(HIDDEN_ASSET_ADDRESS, 16),
    summary: 'Assets with encrypted balances and payments, and an auditor as an option.',
    memory: 'calldata',
    unknown: 'empty',
    events: [
      'HiddenTransfer(address indexed from, address indexed to, string asset, bytes32 memo, uint256 amount)',
      'HiddenSettlement(bytes32 indexed offer, address indexed from, address indexed to, string asset, bytes amounts)',
    ],
    functions: [
      ...commonFunctions(book),
      ...version2Functions(book),
      ...recordFunctions(),
      ...settlementFunctions(book, proofs),
    ],
  }
}

/** The functions of both versions. */
function commonFunctions(book: AssetBook): readonly NativeFunction[] {
  return [
    native('createAsset(string asset, bytes auditor)', {
      run: (call, asset, auditor) => book.create(call, asset, auditor),
    }),
    native('openAccount(string asset, address owner, bytes viewingKey)', {
      permission: OWNER,
      criticalFields: (asset, owner) => [asset, accountKey(asset, owner)],
      run: (call, ...args) => book.open(call, ...args),
    }),
    native('issue(string asset, address to, uint256 amount)', {
      permission: ISSUER,
      criticalFields: (asset, to) => [asset, accountKey(asset, to)],
      run: (call, ...args) => book.issue(call, ...args),
    }),
    native(
      'transfer(string asset, address from, address to, bytes32 memo, bytes amounts, bytes proof, bytes note)',
      {
        permission: OWNER,
        criticalFields: (asset, from, to) => [accountKey(asset, from), accountKey(asset, to)],
        run: (call, ...[asset, from, to, memo, amounts, proof, note]) =>
          book.transfer(call, { asset, from, to, memo, amounts, proof, note }),
      },
    ),
    native('collect(string asset, address owner, uint256 payments, bytes note)', {
      permission: OWNER,
      criticalFields: (asset, owner) => [accountKey(asset, owner)],
      run: (call, ...[asset, owner, payments, note]) =>
        book.collect(call, { asset, owner, payments, note }),
    }),
    native(
      'withdraw(string asset, address from, uint256 amount, bytes amounts, bytes proof, bytes note)',
      {
        permission: OWNER,
        criticalFields: (asset, from) => [asset, accountKey(asset, from)],
        run: (call, ...[asset, from, amount, amounts, proof, note]) =>
          book.withdraw(call, amount, { asset, from, to: from, amounts, proof, note }),
      },
    ),
    native('assetOf(string asset) view returns (address issuer, bytes auditor, uint256 supply)', {
      criticalFields: (asset) => [asset],
      run(call, asset) {
        const { issuer, auditor } = assetNamed(call, asset)
        return [issuer, auditor, supplyOf(call, asset)] as const
      },
    }),
    native(
      'accountOf(string asset, address owner) view returns (bytes viewingKey, bytes balance, bytes pending, uint256 payments, uint256 counter, bytes note)',
      {
        criticalFields: (asset, owner) => [accountKey(asset, owner)],
        run(call, asset, owner) {
          const account = accountOf(call, asset, owner)
          const { viewingKey, balance, pending, payments, counter, note } = account
          return [viewingKey, balance, pending, payments, counter, note] as const
        },
      },
    ),
  ]
}

function version2Functions(book: AssetBook): readonly NativeFunction[] {
  return [
    native('createAssetV2(string asset, bytes auditor)', {
      run: (call, asset, auditor) => book.createV2(call, asset, auditor),
    }),
    native(
      'collectPayments(string asset, address owner, uint256 counter, uint256 payments, bytes note)',
      {
        permission: OWNER,
        criticalFields: (asset, owner) => [accountKey(asset, owner)],
        run: (call, ...[asset, owner, counter, payments, note]) =>
          book.collectPayments(call, counter, { asset, owner, payments, note }),
      },
    ),
    native('upgradeAsset(string asset)', { permission: ISSUER, run: upgradeAsset }),
    native('upgradeGroup()', { permission: 'access list of _sys_config_', run: upgradeGroup }),
    native('versionOf(string asset) view returns (uint256 version, uint256 since)', {
      criticalFields: () => [],
      run(call, asset) {
        const since = upgradeOf(call, asset)
        return [since === undefined ? 1 : 2, since ?? 0] as const
      },
    }),
  ]
}

function recordFunctions(): readonly NativeFunction[] {
  return [
    native('holderCount(string asset) view returns (uint256 count, uint256 lastBlock)', {
      criticalFields: (asset) => [asset],
      run: (call, asset) => [holderCount(call, asset), call.blockNumber - 1] as const,
    }),
    native('holderAt(string asset, uint256 index) view returns (address)', {
      criticalFields: (asset) => [asset],
      run: holderAt,
    }),
    native(
      'recordCount(string asset, address owner) view returns (uint256 count, uint256 payments)',
      {
        criticalFields: (asset, owner) => [accountKey(asset, owner)],
        run: (call, asset, owner) =>
          [recordCount(call, [asset, owner]), accountOf(call, asset, owner).payments] as const,
      },
    ),
    native(
      'recordAt(string asset, address owner, uint256 index) view returns (uint256 blockNumber, address from, address to, bytes32 memo, uint256 amount, bytes amounts)',
      {
        criticalFields: () => [],
        run(call, ...[asset, owner, index]) {
          const record = finalRecord(call, [asset, owner], index)
          const { blockNumber, from, to, memo, amount, amounts } = record
          return [blockNumber, from, to, memo, amount, amounts] as const
        },
      },
    ),
    native('payerOf(string asset, address to, bytes32 invoice) view returns (address)', {
      criticalFields: () => [],
      run: (call, ...[asset, to, invoice]) => payerOf(call, [asset, to], invoice),
    }),
  ]
}
