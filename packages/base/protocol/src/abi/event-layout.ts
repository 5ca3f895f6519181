/**
 * The first topic of a log names the types of an event, but not which of its parameters are indexed. Read with the
 * declaration of another contract, a log can give one parameter the value of another.
 * @module
 */
import { type AbiItem, signatureOf } from './contract.ts'

/** The layouts that ERC-20, ERC-721 and ERC-1155 prescribe. Their other events have all or no parameters indexed. */
const OF_TOKENS: Readonly<Record<string, string>> = {
  'Transfer(address,address,uint256)': 'ttd',
  'Approval(address,address,uint256)': 'ttd',
  'ApprovalForAll(address,address,bool)': 'ttd',
  'TransferSingle(address,address,address,uint256,uint256)': 'tttdd',
  'TransferBatch(address,address,address,uint256[],uint256[])': 'tttdd',
  'URI(string,uint256)': 'dt',
}

/** A letter for each parameter: `t` if it is in a topic, `d` if it is in the data. */
export const layoutOf = ({ inputs = [] }: AbiItem): string =>
  inputs.map(({ indexed }) => (indexed === true ? 't' : 'd')).join('')

/** Whether this declaration also reads the logs of an unknown contract: no other layout has as many topics, or a standard prescribes it. */
export function fitsAnyContract(item: AbiItem): boolean {
  const layout = layoutOf(item)
  return !/td|dt/.test(layout) || OF_TOKENS[signatureOf(item)] === layout
}
