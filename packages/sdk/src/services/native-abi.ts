/**
 * Functions of the native contracts, to decode their calls.
 * @module
 */
import type { AbiItem, AbiParameter } from '@bcos-ts/protocol/abi'
import { NativeAddress, type NativeContractName } from './native-contract.ts'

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
    revokeWrite(address contractAddress,address account)`,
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

const FUNCTION = /(\w+)\(([^)]*)\)/g
const ANSWER: readonly AbiParameter[] = [{ name: 'code', type: 'int256' }]

/** The writing functions of the native contract at an address; `undefined` for other addresses. */
export function nativeAbi(address: string): readonly AbiItem[] | undefined {
  const wanted = address.replace(/^0x/, '')
  const found = Object.entries(NativeAddress).find(([, native]) => native === wanted)
  if (found === undefined) return undefined
  const [, functions] = Object.entries(FUNCTIONS).find(([name]) => name === found[0]) ?? []
  return [...(functions ?? '').matchAll(FUNCTION)].map(([, name = '', inputs = '']) => ({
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
