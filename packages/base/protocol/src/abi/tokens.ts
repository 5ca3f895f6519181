/**
 * The interfaces of the token standards, with their optional functions for metadata.
 * @module
 */
import type { AbiItem } from './contract.ts'
import type { AbiParameter } from './type.ts'

/** From text such as `address indexed from, uint256 value`. */
function parameters(text: string): AbiParameter[] {
  return (text === '' ? [] : text.split(', ')).map((one) => {
    const [type = '', ...words] = one.split(' ')
    const name = words.at(-1) ?? ''
    return words.length > 1 ? { name, type, indexed: true } : { name, type }
  })
}

function event(name: string, inputs: string): AbiItem {
  return { type: 'event', name, inputs: parameters(inputs) }
}

function write(name: string, inputs: string, output = ''): AbiItem {
  const [given, returned] = [parameters(inputs), parameters(output)]
  return { type: 'function', name, inputs: given, outputs: returned, stateMutability: 'nonpayable' }
}

function view(name: string, inputs: string, output: string): AbiItem {
  return { ...write(name, inputs, output), stateMutability: 'view' }
}

function tokenAbis(): typeof TOKEN_ABIS {
  const names = [view('name', '', 'string'), view('symbol', '', 'string')]
  const balanceOf = view('balanceOf', 'address owner', 'uint256')
  const operators = [
    view('supportsInterface', 'bytes4 interfaceId', 'bool'),
    view('isApprovedForAll', 'address owner, address operator', 'bool'),
    write('setApprovalForAll', 'address operator, bool approved'),
    event('ApprovalForAll', 'address indexed owner, address indexed operator, bool approved'),
  ]
  const move = 'address from, address to'
  const moved = 'address indexed from, address indexed to'
  return {
    coin: [],
    hidden: [],
    erc20: [
      ...names,
      view('decimals', '', 'uint8'),
      view('totalSupply', '', 'uint256'),
      balanceOf,
      view('allowance', 'address owner, address spender', 'uint256'),
      write('transfer', 'address to, uint256 value', 'bool'),
      write('transferFrom', `${move}, uint256 value`, 'bool'),
      write('approve', 'address spender, uint256 value', 'bool'),
      event('Transfer', `${moved}, uint256 value`),
      event('Approval', 'address indexed owner, address indexed spender, uint256 value'),
    ],
    erc721: [
      ...names,
      view('tokenURI', 'uint256 tokenId', 'string'),
      balanceOf,
      view('ownerOf', 'uint256 tokenId', 'address'),
      view('getApproved', 'uint256 tokenId', 'address'),
      write('transferFrom', `${move}, uint256 tokenId`),
      write('safeTransferFrom', `${move}, uint256 tokenId`),
      write('safeTransferFrom', `${move}, uint256 tokenId, bytes data`),
      write('approve', 'address approved, uint256 tokenId'),
      ...operators,
      event('Transfer', `${moved}, uint256 indexed tokenId`),
      event('Approval', 'address indexed owner, address indexed approved, uint256 indexed tokenId'),
    ],
    erc1155: [
      view('uri', 'uint256 id', 'string'),
      view('balanceOf', 'address owner, uint256 id', 'uint256'),
      view('balanceOfBatch', 'address[] owners, uint256[] ids', 'uint256[]'),
      write('safeTransferFrom', `${move}, uint256 id, uint256 value, bytes data`),
      write('safeBatchTransferFrom', `${move}, uint256[] ids, uint256[] values, bytes data`),
      ...operators,
      event('TransferSingle', `address indexed operator, ${moved}, uint256 id, uint256 value`),
      event('TransferBatch', `address indexed operator, ${moved}, uint256[] ids, uint256[] values`),
      event('URI', 'string value, uint256 indexed id'),
    ],
  }
}

/**
 * ERC-20, ERC-721 and ERC-1155. `Transfer` has the same first topic in two of them, but three or four topics.
 * The coin and hidden assets are in native contracts, so their lists are empty.
 */
export const TOKEN_ABIS: Readonly<
  Record<'erc20' | 'erc721' | 'erc1155' | 'coin' | 'hidden', readonly AbiItem[]>
> = /* @__PURE__ */ tokenAbis()
