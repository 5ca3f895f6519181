/**
 * The functions that version 2 of the contracts has added, for relays and guardians. A test compares them with the sources.
 * @module
 */
import type { AbiItem } from '@bcos-ts/protocol/abi'

/** Of `Messenger.sol`. */
export const CONTROL_ABI: readonly AbiItem[] = [
  itemOf('contractVersion()', 'uint256'),
  itemOf('messagesOf(uint256,uint256,uint256)', 'bytes'),
  itemOf('stateOf(uint256)', 'uint256,uint256,uint256,uint256'),
  itemOf('limitOf(uint256)', 'uint256,uint256,bool'),
  itemOf('accountsOf(uint256)', 'address[],address[]'),
  itemOf('deliverSome(uint256,bytes,uint256)'),
  itemOf('acknowledgeSome(uint256,bytes,uint256)'),
  itemOf('skip(uint256,bool,bytes)'),
  itemOf('pause(uint256)'),
  itemOf('resume(uint256)', 'bool'),
  itemOf('setLimit(uint256,uint256,uint256)', 'bool'),
  itemOf('setGuardians(uint256,address[])', 'bool'),
  itemOf('setRelays(uint256,address[])', 'bool'),
  itemOf('replaceClient(uint256,address)', 'bool'),
  itemOf('close(uint256,uint256)', 'bool'),
  itemOf('decideAnswer(uint256,uint256,bool)', 'bool'),
]

/** Of `LightClient.sol`. Version 1 has `currentSealers` too. */
export const TRUST_ABI: readonly AbiItem[] = [
  itemOf('currentSealers()', 'address[]'),
  itemOf('expiresAt()', 'uint256'),
  itemOf('needsQuorum()', 'bool'),
  itemOf('configure(bool,uint256)'),
]

function itemOf(signature: string, outputs = ''): AbiItem {
  const [name = '', inputs = ''] = signature.split(/[()]/)
  return { type: 'function', name, inputs: parametersOf(inputs), outputs: parametersOf(outputs) }
}

function parametersOf(types: string): NonNullable<AbiItem['inputs']> {
  return types === '' ? [] : types.split(',').map((type) => ({ name: '', type }))
}
