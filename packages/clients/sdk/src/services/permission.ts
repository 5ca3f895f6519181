import { isBcosError } from '@bcos-ts/common'
import { type Address, ResultCode, SystemTableName } from '@bcos-ts/protocol/internal'
import { address0x } from '../client/hex.ts'
import { TransactionFailedError } from '../errors.ts'
import { JsonReader, readList } from '../json/read.ts'
import { NativeAddress, type NativeResult, type NativeUser } from './native-contract.ts'
import { SystemContract, SystemContractError } from './system-contract.ts'
import { checksOnlySigners, ownerOfTable } from './table-owner.ts'

/** A permission of an account. */
export interface PermissionEntry {
  readonly address: string
  readonly tableName: string
  /** First block in which the permission is effective. */
  readonly enableNumber: number
}

/** Types of permissions. Each refers to a system table. */
export type PermissionKind =
  /** Deploy contracts and create tables. */
  | 'deployAndCreate'
  /** Grant and revoke permissions. The committee manages this from 2.5 on. */
  | 'permission'
  /** Add and remove nodes. */
  | 'node'
  | 'cns'
  /** Change settings of the group. */
  | 'systemConfig'

const TABLES: Readonly<Record<PermissionKind, string>> = {
  deployAndCreate: SystemTableName.tables,
  permission: SystemTableName.tableAccess,
  node: SystemTableName.consensus,
  cns: SystemTableName.cns,
  systemConfig: SystemTableName.config,
}

/**
 * Write permissions: `Permission` (protocol/system-contracts §6). Without any permission for a table, every account may write it. Codes
 * when granting: -50000, -51000 already granted, -50102, -51004 needs a vote, -52005 is a committee member; when
 * revoking: -50000, -51001 not granted, -51004.
 */
export class Permission {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.permission)
  }

  grant(kind: PermissionKind, account: Address): Promise<NativeResult> {
    return this.#insert(TABLES[kind], account)
  }

  revoke(kind: PermissionKind, account: Address): Promise<NativeResult> {
    return this.#remove(TABLES[kind], account)
  }

  list(kind: PermissionKind): Promise<readonly PermissionEntry[]> {
    return this.#list(TABLES[kind])
  }

  /**
   * Lets an account write a user table. Before the first grant for a table with an owner, a separate transaction grants the right to that
   * owner too. For a table without an owner, a grant to a contract is refused, because the chain would then refuse every write through that
   * contract.
   */
  async grantUserTable(table: string, account: Address): Promise<NativeResult> {
    if (
      isContract(await this.#contract.client.getCode(account)) &&
      (await checksOnlySigners(this.#contract, table))
    ) {
      throw new SystemContractError('grantUserTable', {
        code: ResultCode.noAuthorized,
        message: `the table ${table} has no owner, so its list admits only signers, and ${address0x(account)} is a contract`,
        advice: `grant it to the accounts that call the contract. With the extension safe_rules, type in the console instead: assignTable ${table} ${address0x(account)}`,
      })
    }
    const owner = await ownerToKeep(this.#contract, table, account)
    if (owner !== undefined) await this.#insert(table, owner).catch(unlessGranted)
    return this.#insert(table, account)
  }

  revokeUserTable(table: string, account: Address): Promise<NativeResult> {
    return this.#remove(table, account)
  }

  listUserTable(table: string): Promise<readonly PermissionEntry[]> {
    return this.#list(table)
  }

  /** Gives a table from before the extension `safe_rules` its owner: an account or a contract. That cannot be undone. */
  async assignTable(table: string, owner: Address): Promise<NativeResult> {
    const values = [table, address0x(owner)]
    const result = await this.#contract
      .write({ signature: 'assignTable(string,address)', values })
      .catch((error: unknown) => {
        throw withWayOn(error, `grantUserTableManager ${table} ${address0x(owner)}`)
      })
    // 2.x answers an unknown function of this contract with an empty success.
    if (result.receipt.output.length > 0) return result
    const message = 'the group lacks the extension safe_rules'
    throw new SystemContractError('assignTable', {
      ...result,
      code: ResultCode.noAuthorized,
      message,
    })
  }

  grantDeployAndCreate(account: Address): Promise<NativeResult> {
    return this.grant('deployAndCreate', account)
  }

  revokeDeployAndCreate(account: Address): Promise<NativeResult> {
    return this.revoke('deployAndCreate', account)
  }

  listDeployAndCreate(): Promise<readonly PermissionEntry[]> {
    return this.list('deployAndCreate')
  }

  grantPermissionManager(account: Address): Promise<NativeResult> {
    return this.grant('permission', account)
  }

  revokePermissionManager(account: Address): Promise<NativeResult> {
    return this.revoke('permission', account)
  }

  listPermissionManagers(): Promise<readonly PermissionEntry[]> {
    return this.list('permission')
  }

  grantNodeManager(account: Address): Promise<NativeResult> {
    return this.grant('node', account)
  }

  revokeNodeManager(account: Address): Promise<NativeResult> {
    return this.revoke('node', account)
  }

  listNodeManagers(): Promise<readonly PermissionEntry[]> {
    return this.list('node')
  }

  grantCnsManager(account: Address): Promise<NativeResult> {
    return this.grant('cns', account)
  }

  revokeCnsManager(account: Address): Promise<NativeResult> {
    return this.revoke('cns', account)
  }

  listCnsManagers(): Promise<readonly PermissionEntry[]> {
    return this.list('cns')
  }

  grantSystemConfigManager(account: Address): Promise<NativeResult> {
    return this.grant('systemConfig', account)
  }

  revokeSystemConfigManager(account: Address): Promise<NativeResult> {
    return this.revoke('systemConfig', account)
  }

  listSystemConfigManagers(): Promise<readonly PermissionEntry[]> {
    return this.list('systemConfig')
  }

  /** Lets an account call the writing functions of a contract. Codes: -50000 not its manager, -51000, -51003 not a contract. */
  grantContractWrite(contract: Address, account: Address): Promise<NativeResult> {
    const values = [address0x(contract), address0x(account)]
    return this.#contract.write({ signature: 'grantWrite(address,address)', values })
  }

  /** Withdraws an account's permission to write a contract. Codes: -50000 not its manager, -51001. */
  revokeContractWrite(contract: Address, account: Address): Promise<NativeResult> {
    const values = [address0x(contract), address0x(account)]
    return this.#contract.write({ signature: 'revokeWrite(address,address)', values })
  }

  async listContractWrite(contract: Address): Promise<readonly PermissionEntry[]> {
    const signature = 'queryPermission(address)'
    const values = [address0x(contract)]
    return readList(signature, await this.#contract.readJson({ signature, values }), readEntry)
  }

  #insert(table: string, account: Address): Promise<NativeResult> {
    const values = [table, address0x(account)]
    return this.#contract.write({ signature: 'insert(string,string)', values })
  }

  #remove(table: string, account: Address): Promise<NativeResult> {
    const values = [table, address0x(account)]
    return this.#contract.write({ signature: 'remove(string,string)', values })
  }

  async #list(table: string): Promise<readonly PermissionEntry[]> {
    const signature = 'queryByName(string)'
    const found = await this.#contract.readJson({ signature, values: [table] })
    return readList(signature, found, readEntry)
  }
}

/** The owner of a table that a grant to this account would lock out, because the table has no access list yet. */
export async function ownerToKeep(
  user: NativeUser,
  table: string,
  account: Address,
): Promise<string | undefined> {
  if ((await new Permission(user).listUserTable(table)).length > 0) return undefined
  const owner = await ownerOfTable(user.client, table)
  return owner === address0x(account).toLowerCase() ? undefined : owner
}

/**
 * Whether code is that of a contract. An account that has delegated to code (EIP-7702) still signs; its code begins with 0xef, as that of
 * no contract does.
 */
const isContract = (code: Uint8Array): boolean => code.length > 0 && code[0] !== 0xef

/** Ignores the refusal that a grant exists, because a simultaneous grant may have listed the same account. */
function unlessGranted(error: unknown): void {
  const isGranted =
    error instanceof SystemContractError && error.details.nativeCode === ResultCode.grantExists
  if (!isGranted) throw error
}

/** Adds advice to the error that a table has an owner already: the console command that lets the address write too. */
function withWayOn(error: unknown, command: string): unknown {
  if (!isBcosError<TransactionFailedError>(error, 'SDK_TRANSACTION_FAILED')) return error
  if (!error.details.reason.endsWith(' already.')) return error
  const advice = `its owner stays. To let this address write too, type in the console: ${command}`
  return new TransactionFailedError(error.receipt, { ...error.details, advice })
}

function readEntry(method: string, value: unknown): PermissionEntry {
  const json = new JsonReader(method, value)
  return {
    address: json.text('address'),
    tableName: json.text('table_name'),
    enableNumber: json.number('enable_num'),
  }
}
