/**
 * Moves the coin, the tokens and the NFTs of a retired account to its successor, and ends the allowances of its key.
 * @module
 */
import { bareHex, EMPTY_BYTES, isBcosError, messageOf } from '@bcos-ts/common/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { TokenBalance } from '@bcos-ts/protocol/internal/ports'
import { everyItem } from './client/index-queries.ts'
import { isOutcomeUnknown } from './client/unknown-outcome.ts'
import { NativeContract, type NativeUser } from './services/native-contract.ts'

const PAGE = 1000
const ALLOWANCES_AT_ONCE = 50
/** How ERC-20 tokens and NFTs log, report and end the right of another account to spend. The approval of one NFT ends with its transfer. */
const ALLOWANCES = [
  {
    event: 'Approval(address,address,uint256)',
    read: 'allowance(address,address)',
    end: 'approve(address,uint256)',
    none: 0,
  },
  {
    event: 'ApprovalForAll(address,address,bool)',
    read: 'isApprovedForAll(address,address)',
    end: 'setApprovalForAll(address,bool)',
    none: false,
  },
] as const

type Allowance = Move & { readonly spender: string; readonly kind: (typeof ALLOWANCES)[number] }

/** An asset that has moved, or the reason why it has not. */
export type Move = {
  readonly token: string
  readonly tokenId?: string
  readonly amount: string
  /** Set when this entry reports an ended allowance instead of a transfer. */
  readonly spender?: string
  readonly problem?: string
}

interface TakeOver {
  readonly to: string
  /** The only tokens to move. Empty: all that the index lists. */
  readonly tokens: readonly string[]
  readonly confirm: (warning: string) => Promise<boolean>
  /** Whether the code of a contract is known, so that the user is not asked about it. */
  readonly isKnown?: (token: string) => Promise<boolean>
  readonly show: (text: string) => void
}

/** Moves the coin, tokens and NFTs of a retired account, for which `user` acts. An asset that cannot move does not stop the others. */
export async function takeOverTokens(user: NativeUser, init: TakeOver): Promise<readonly Move[]> {
  const moves = await moveCoin(user, init.to)
  const held = await agreedTo(init, moves, (isChosen) => tokensOf(user, isChosen))
  for (const [index, balance] of held.entries()) {
    init.show(`moving asset ${index + 1} of ${held.length}`)
    const { token, tokenId, amount } = balance
    const move = { token, amount, ...(tokenId !== null && { tokenId }) }
    moves.push(await attempt(move, () => moveToken(user, balance, init.to)))
  }
  return moves
}

/** Ends the allowances of a retired account. A contract can still pay that account, and the thief of its key could then take the money. */
export async function endAllowances(user: NativeUser, init: TakeOver): Promise<readonly Move[]> {
  const moves: Move[] = []
  const open = [...(await agreedTo(init, moves, (isChosen) => allowancesOf(user, isChosen)))]
  const end = ({ kind, ...move }: Allowance): Promise<Move> => {
    const call = { signature: kind.end, values: [move.spender, kind.none] }
    return attempt(move, () =>
      new NativeContract(user, bareHex(move.token)).write(call).then(() => ({})),
    )
  }
  while (open.length > 0) {
    init.show(`allowances to end: ${open.length}`)
    moves.push(...(await Promise.all(open.splice(0, ALLOWANCES_AT_ONCE).map(end))))
  }
  return moves
}

/**
 * The items that `find` lists, if the user agrees to call their token contracts. Otherwise none, and an entry with the reason is added to
 * `moves`.
 */
async function agreedTo<T extends { readonly token: string }>(
  { tokens, confirm, isKnown }: TakeOver,
  moves: Move[],
  find: (isChosen: (token: string) => boolean) => Promise<readonly T[]>,
): Promise<readonly T[]> {
  const isChosen = (token: string): boolean =>
    tokens.length === 0
      ? bareHex(token) !== BALANCES_ADDRESS
      : tokens.some((one) => bareHex(one) === bareHex(token))
  const found = await find(isChosen).catch((error: unknown) => {
    if (!isBcosError(error)) throw error
    moves.push({ token: 'tokens and NFTs', amount: 'unknown', problem: messageOf(error) })
    return []
  })
  const unknown = new Set(found.map(({ token }) => token))
  for (const token of unknown) if (await isKnown?.(token)) unknown.delete(token)
  const contracts = [...unknown].join(', ')
  const warning = `Anybody can send a token to an account, and its code runs with the permissions of that account. These contracts are called: ${contracts}`
  if (tokens.length > 0 || unknown.size === 0 || (await confirm(warning))) return found
  moves.push({
    token: contracts,
    amount: 'unknown',
    problem: 'you have not agreed; takeOverAssets in the console takes single tokens',
  })
  return found.filter(({ token }) => !unknown.has(token))
}

async function attempt(move: Move, send: () => Promise<Partial<Move>>): Promise<Move> {
  try {
    return { ...move, ...(await send()) }
  } catch (error) {
    if (!isBcosError(error) || isOutcomeUnknown(error)) throw error
    return { ...move, problem: messageOf(error) }
  }
}

async function moveCoin({ client, account }: NativeUser, to: string): Promise<Move[]> {
  if ((await client.getEthereumChainId()) === undefined) return []
  const value = await client.getBalance(account.address)
  if (value === 0n) return []
  const payer = {
    ...account,
    sign: (fields) => account.sign({ ...fields, value }),
  } satisfies NativeUser['account']
  const pay = () => client.send(payer, { to, data: EMPTY_BYTES }).then(() => ({}))
  return [await attempt({ token: 'coin', amount: String(value) }, pay)]
}

/** The token balances of the account. The oldest come first, so that a thief delays nothing by sending new tokens. */
async function tokensOf(
  { client, account }: NativeUser,
  isChosen: (token: string) => boolean,
): Promise<readonly TokenBalance[]> {
  const all: TokenBalance[] = []
  for await (const one of everyItem(client.index.balances, {
    holder: account.address,
    order: 'oldest',
    limit: PAGE,
  }))
    if (isChosen(one.token)) all.push(one)
  return all
}

/** The allowances of the account that events name, and that still hold. */
async function allowancesOf(
  user: NativeUser,
  isChosen: (token: string) => boolean,
): Promise<readonly Allowance[]> {
  const owner = user.account.address
  const named = new Map<string, Omit<Allowance, 'amount'>>()
  for (const kind of ALLOWANCES) {
    for await (const { contract: token, topics } of everyItem(user.client.index.events, {
      event: kind.event,
      party: owner,
      limit: PAGE,
    })) {
      const [, from = '', to = ''] = topics
      if (topics.length === 3 && from.endsWith(owner) && isChosen(token))
        named.set(`${kind.event} ${token} ${to}`, { token, kind, spender: `0x${to.slice(-40)}` })
    }
  }
  const found: Allowance[] = []
  for (const one of named.values()) {
    const call = { signature: one.kind.read, values: [owner, one.spender], outputs: ['uint256'] }
    // If the token does not answer, the attempt to end the allowance reports why.
    const [amount] = await new NativeContract(user, bareHex(one.token))
      .read(call)
      .catch(() => ['unknown'])
    if (amount !== 0n) found.push({ ...one, amount: String(amount) })
  }
  return found
}

/** Transfers one token balance. The amount of an ERC-20 token is read from its contract, because the index knows only its events. */
async function moveToken(
  user: NativeUser,
  { token, standard, tokenId, amount }: TokenBalance,
  to: string,
): Promise<Partial<Move>> {
  const contract = new NativeContract(user, bareHex(token))
  const [from, id] = [user.account.address, BigInt(tokenId ?? 0)]
  if (standard === 'erc721') {
    await contract.write({
      signature: 'transferFrom(address,address,uint256)',
      values: [from, to, id],
    })
  } else if (standard === 'erc1155') {
    const signature = 'safeTransferFrom(address,address,uint256,uint256,bytes)'
    await contract.write({ signature, values: [from, to, id, BigInt(amount), EMPTY_BYTES] })
  } else {
    const balanceOf = { signature: 'balanceOf(address)', values: [from], outputs: ['uint256'] }
    const whole = BigInt(String((await contract.read(balanceOf))[0]))
    await contract.write({ signature: 'transfer(address,uint256)', values: [to, whole] })
    if (whole > 0n && (await contract.read(balanceOf))[0] === whole)
      return { problem: 'its transfer has left the balance unchanged' }
    return { amount: String(whole) }
  }
  return {}
}
