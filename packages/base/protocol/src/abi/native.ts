import { addressOfNative } from '../addresses.ts'
/**
 * Addresses and functions of the native contracts, to decode their calls.
 * @module
 */
import type { Address } from '../primitives.ts'
import type { AbiItem } from './contract.ts'
import type { AbiParameter } from './type.ts'

/** Contracts of every chain. Only some have the example at 0x5001. */
export type NativeContractName =
  | 'systemConfig'
  | 'tableFactory'
  | 'crud'
  | 'consensus'
  | 'cns'
  | 'permission'
  | 'parallelConfig'
  | 'contractLifeCycle'
  | 'chainGovernance'
  | 'gasChargeManage'
  | 'kvTableFactory'
  | 'helloWorld'
  | 'dagTransfer'
  | 'crypto'

/** Addresses of the contracts that every node has (protocol/native-contracts §1). */
export const NativeAddress: Readonly<Record<NativeContractName, Address>> = {
  systemConfig: addressOfNative('systemConfig'),
  tableFactory: addressOfNative('tableFactory'),
  crud: addressOfNative('crud'),
  consensus: addressOfNative('consensus'),
  cns: addressOfNative('cns'),
  permission: addressOfNative('permission'),
  parallelConfig: addressOfNative('parallelConfig'),
  contractLifeCycle: addressOfNative('contractLifeCycle'),
  chainGovernance: addressOfNative('chainGovernance'),
  gasChargeManage: addressOfNative('gasChargeManage'),
  kvTableFactory: addressOfNative('kvTableFactory'),
  helloWorld: addressOfNative('helloWorld'),
  dagTransfer: addressOfNative('dagTransfer'),
  crypto: addressOfNative('crypto'),
}

/** Functions with the names of their arguments. They return a number, which is an error code when it is negative. */
const FUNCTIONS: Readonly<Record<NativeContractName, string>> = {
  systemConfig: 'setValueByKey(string key,string value)',
  tableFactory: 'createTable(string tableName,string key,string valueFields)',
  crud: `insert(string tableName,string key,string entry,string optional)
    update(string tableName,string key,string entry,string condition,string optional)
    remove(string tableName,string key,string condition,string optional)`,
  consensus: 'addSealer(string nodeId) addObserver(string nodeId) remove(string nodeId)',
  cns: 'insert(string name,string version,string address,string abi)',
  permission: `insert(string tableName,string account) remove(string tableName,string account)
    grantWrite(address contractAddress,address account)
    revokeWrite(address contractAddress,address account)
    assignTable(string tableName,address owner)`,
  parallelConfig: `
    registerParallelFunctionInternal(address contractAddress,string function,uint256 criticalSize)
    unregisterParallelFunctionInternal(address contractAddress,string function)`,
  contractLifeCycle: `freeze(address contractAddress) unfreeze(address contractAddress)
    grantManager(address contractAddress,address account)
    revokeManager(address contractAddress,address account)`,
  chainGovernance: `grantCommitteeMember(address account) revokeCommitteeMember(address account)
    updateCommitteeMemberWeight(address account,int256 weight) updateThreshold(int256 threshold)
    grantOperator(address account) revokeOperator(address account)
    freezeAccount(address account) unfreezeAccount(address account)`,
  gasChargeManage: `charge(address account,uint256 gas) deduct(address account,uint256 gas)
    grantCharger(address account) revokeCharger(address account)`,
  kvTableFactory: 'createTable(string tableName,string key,string valueFields)',
  helloWorld: 'set(string text)',
  dagTransfer: `userAdd(string user,uint256 balance) userSave(string user,uint256 amount)
    userDraw(string user,uint256 amount) userTransfer(string from,string to,uint256 amount)`,
  crypto: '',
}

const OF_CLOSED_GROUPS = `setMember(address member,string role,string nodeId) setObserverContract(address observer)
  setAccounts(string accounts,string right) close(string group,bytes signatures)
  setOwner(address member) retireAccount(address account,address successor) releaseAccount(address account)
  replaceMember(address former,address member) setMandate(string mandate,bytes signature,bytes consent)
  setNodes(string list,bytes signature)`

const OF_DOCUMENTS = `send(address sender,bytes32 hash,uint256 space,string recipients,uint256 period)
  erase(bytes32 id) acknowledge(bytes32 id) complain(bytes32 id,address wrongFrom) expire(bytes32 id)
  setRegulators(string members) setLimits(uint256 quotaBytes,uint256 keepSeconds)
  setRetention(uint256 retainedBytes,uint256 retainedSeconds) releaseRegulator(address member) waiveDelivery(bytes32 id)`

const BY_ADDRESS: ReadonlyMap<Address, string> = new Map([
  ...Object.entries(NativeAddress).map(
    ([name, address]) => [address, new Map(Object.entries(FUNCTIONS)).get(name) ?? ''] as const,
  ),
  [addressOfNative('groupMembers'), OF_CLOSED_GROUPS],
  [addressOfNative('documents'), OF_DOCUMENTS],
  [addressOfNative('successors'), 'callAs(address account,address to,uint256 value,bytes data)'],
])

/** The addresses for which {@link nativeAbi} has an ABI. */
export const nativeAbiAddresses = (): readonly Address[] => [...BY_ADDRESS.keys()]

const FUNCTION = /(\w+)\(([^)]*)\)/g
const ANSWER: readonly AbiParameter[] = [{ name: 'code', type: 'int256' }]

/** The writing functions of the native contract at an address; `undefined` for other addresses. */
export function nativeAbi(address: string): readonly AbiItem[] | undefined {
  const functions = BY_ADDRESS.get(address.replace(/^0x/, ''))
  return functions === undefined
    ? undefined
    : [...functions.matchAll(FUNCTION)].map(([, name = '', inputs = '']) => ({
        type: 'function',
        name,
        inputs: inputs.split(',').map(parameterOf),
        outputs: ANSWER,
      }))
}

function parameterOf(text: string): AbiParameter {
  const [type = '', name = ''] = text.trim().split(' ')
  return { name, type }
}
