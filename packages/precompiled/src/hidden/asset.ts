/**
 * HiddenAsset 0x4002 (protocol/hidden-transfers §6): assets whose balances and payments are encrypted. Only groups that switch
 * it on in their genesis have it.
 * @module
 */
import { SystemTableName } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { builtIn, BY_OWN_RULES, BY_OWN_VOTE } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFunction } from '../framework/declaration.ts'
import type { NativeHiddenTransfers } from '../native-hidden-transfers.ts'
import { withOwnership } from '../ownership.ts'
import { assetAt, assetCount } from './account-assets.ts'
import { AssetBook } from './asset-book.ts'
import { finalRecord, holderAt, holderCount, payerOf, recordCount } from './asset-records.ts'
import { accountKey, accountOf, assetNamed, supplyOf } from './asset-rows.ts'
import { upgradeAsset, upgradeGroup, upgradeOf } from './asset-versions.ts'
import { requireAuditor, requiredAuditors } from './consent.ts'
import { settlementFunctions } from './settlement.ts'

const OWNER = 'owner of the account'
const ISSUER = 'issuer of the asset'

export function hiddenAsset(proofs: NativeHiddenTransfers): NativeContract {
  const book = new AssetBook(proofs)
  return {
    name: 'HiddenAsset',
    address: NativeNumber.hiddenAsset,
    extension: 'hidden_transfers',
    summary: 'Assets with encrypted balances and payments, and an auditor as an option.',
    memory: 'calldata',
    unknown: 'empty',
    events: [
      'HiddenTransfer(address indexed from, address indexed to, string asset, bytes32 memo, uint256 amount)',
      'HiddenSettlement(bytes32 indexed offer, address indexed from, address indexed to, string asset, bytes amounts)',
      'HiddenPayment(string asset, address from, address to, bytes32 memo, bytes32 offer, bytes keys, bytes amounts)',
    ],
    functions: [
      ...commonFunctions(book),
      ...version2Functions(book),
      ...recordFunctions(),
      ...settlementFunctions(book, proofs),
      ...ownershipFunctions(proofs).map(withOwnership),
    ],
  }
}

/** The functions that both versions of HiddenAsset have. */
function commonFunctions(book: AssetBook): readonly NativeFunction[] {
  return [
    builtIn('createAsset(string asset, bytes auditor)', {
      administers: false,
      run: (call, asset, auditor) => book.create(call, asset, auditor),
    }),
    builtIn('openAccount(string asset, address owner, bytes viewingKey)', {
      administers: false,
      permission: OWNER,
      criticalFields: (asset, owner) => [asset, accountKey(asset, owner)],
      run: (call, ...args) => book.open(call, ...args),
    }),
    builtIn('issue(string asset, address to, uint256 amount)', {
      administers: false,
      permission: ISSUER,
      criticalFields: (asset, to) => [asset, accountKey(asset, to)],
      run: (call, ...args) => book.issue(call, ...args),
    }),
    builtIn(
      'transfer(string asset, address from, address to, bytes32 memo, bytes amounts, bytes proof, bytes note)',
      {
        administers: false,
        permission: OWNER,
        criticalFields: (asset, from, to) => [accountKey(asset, from), accountKey(asset, to)],
        run: (call, ...[asset, from, to, memo, amounts, proof, note]) =>
          book.transfer(call, { asset, from, to, memo, amounts, proof, note }),
      },
    ),
    builtIn('collect(string asset, address owner, uint256 payments, bytes note)', {
      administers: false,
      permission: OWNER,
      criticalFields: (asset, owner) => [accountKey(asset, owner)],
      run: (call, ...[asset, owner, payments, note]) =>
        book.collect(call, { asset, owner, payments, note }),
    }),
    builtIn(
      'withdraw(string asset, address from, uint256 amount, bytes amounts, bytes proof, bytes note)',
      {
        administers: false,
        permission: OWNER,
        criticalFields: (asset, from) => [asset, accountKey(asset, from)],
        run: (call, ...[asset, from, amount, amounts, proof, note]) =>
          book.withdraw(call, amount, { asset, from, to: from, amounts, proof, note }),
      },
    ),
    builtIn('assetOf(string asset) view returns (address issuer, bytes auditor, uint256 supply)', {
      criticalFields: (asset) => [asset],
      run(call, asset) {
        const { issuer, auditor } = assetNamed(call, asset)
        return [issuer, auditor, supplyOf(call, asset)] as const
      },
    }),
    builtIn(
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
    builtIn('createAssetV2(string asset, bytes auditor)', {
      administers: false,
      run: (call, asset, auditor) => book.createV2(call, asset, auditor),
    }),
    builtIn(
      'collectPayments(string asset, address owner, uint256 counter, uint256 payments, bytes note)',
      {
        administers: false,
        permission: OWNER,
        criticalFields: (asset, owner) => [accountKey(asset, owner)],
        run: (call, ...[asset, owner, counter, payments, note]) =>
          book.collectPayments(call, counter, { asset, owner, payments, note }),
      },
    ),
    builtIn('upgradeAsset(string asset)', {
      administers: false,
      permission: ISSUER,
      run: upgradeAsset,
    }),
    builtIn('upgradeGroup()', {
      administers: { ...BY_OWN_RULES, grantedWith: SystemTableName.config },
      permission: 'access list of _sys_config_',
      run: upgradeGroup,
    }),
    builtIn('versionOf(string asset) view returns (uint256 version, uint256 since)', {
      criticalFields: () => [],
      run(call, asset) {
        const since = upgradeOf(call, asset)
        return [since === undefined ? 1 : 2, since ?? 0] as const
      },
    }),
  ]
}

function ownershipFunctions(proofs: NativeHiddenTransfers): readonly NativeFunction[] {
  return [
    builtIn('requireAuditor(bytes keys) returns (int256 code)', {
      administers: BY_OWN_VOTE,
      permission: 'the committee or the sealers, by vote',
      run: (call, keys) => requireAuditor(call, keys, (key) => proofs.isKey(key)),
    }),
    builtIn('requiredAuditors() view returns (bytes keys)', { run: requiredAuditors }),
    builtIn('assetCount(address owner) view returns (uint256)', { run: assetCount }),
    builtIn('assetAt(address owner, uint256 index) view returns (string)', { run: assetAt }),
  ]
}

function recordFunctions(): readonly NativeFunction[] {
  return [
    builtIn('holderCount(string asset) view returns (uint256 count, uint256 lastBlock)', {
      criticalFields: (asset) => [asset],
      run: (call, asset) => [holderCount(call, asset), call.blockNumber - 1] as const,
    }),
    builtIn('holderAt(string asset, uint256 index) view returns (address)', {
      criticalFields: (asset) => [asset],
      run: holderAt,
    }),
    builtIn(
      'recordCount(string asset, address owner) view returns (uint256 count, uint256 payments)',
      {
        criticalFields: (asset, owner) => [accountKey(asset, owner)],
        run: (call, asset, owner) =>
          [recordCount(call, [asset, owner]), accountOf(call, asset, owner).payments] as const,
      },
    ),
    builtIn(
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
    builtIn('payerOf(string asset, address to, bytes32 invoice) view returns (address)', {
      criticalFields: () => [],
      run: (call, ...[asset, to, invoice]) => payerOf(call, [asset, to], invoice),
    }),
  ]
}
