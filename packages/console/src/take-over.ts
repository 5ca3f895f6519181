/**
 * Moves the coin, the tokens and the NFTs of a retired account to its successor.
 * @module
 */
import { bareHex, EMPTY_BYTES, isBcosError, messageOf } from '@bcos-ts/common'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/ethereum'
import type { TokenBalance } from '@bcos-ts/protocol/ports'
import { isOutcomeUnknown, NativeContract, type NativeUser } from '@bcos-ts/sdk'
import { ConsoleStateError } from './errors.ts'

const PAGE = 1000

/** An asset that has moved, or the reason why it has not. */
export type Move = {
  readonly token: string
  readonly tokenId?: string
  readonly amount: string
  readonly problem?: string
}

export interface TakeOver {
  readonly to: string
  /** The only tokens to move. Empty: all that the index lists. */
  readonly tokens: readonly string[]
  readonly confirm: (warning: string) => Promise<boolean>
  readonly show: (text: string) => void
}

/** `user` acts for the retired account. An asset that cannot move does not stop the others. */
export async function takeOverTokens(
  user: NativeUser,
  { to, tokens, confirm, show }: TakeOver,
): Promise<readonly Move[]> {
  const moves = await moveCoin(user, to)
  const held = await tokensOf(user, tokens).catch((error: unknown) => {
    if (!isBcosError(error)) throw error
    moves.push({ token: 'tokens and NFTs', amount: 'unknown', problem: messageOf(error) })
    return []
  })
  const contracts = [...new Set(held.map(({ token }) => token))].join(', ')
  const warning = `Anybody can send a token to an account, and its code runs with the permissions of that account. These contracts are called: ${contracts}`
  if (tokens.length === 0 && held.length > 0 && !(await confirm(warning))) return moves
  for (const [index, balance] of held.entries()) {
    show(`moving asset ${index + 1} of ${held.length}`)
    const { token, tokenId, amount } = balance
    const move = { token, amount, ...(tokenId !== null && { tokenId }) }
    moves.push(await attempt(move, () => moveToken(user, balance, to)))
  }
  return moves
}

async function attempt(move: Move, send: () => Promise<string>): Promise<Move> {
  try {
    return { ...move, amount: await send() }
  } catch (error) {
    if (!isBcosError(error) || isOutcomeUnknown(error)) throw error
    return { ...move, problem: messageOf(error) }
  }
}

async function moveCoin({ client, account }: NativeUser, to: string): Promise<Move[]> {
  if ((await client.getEthereumChainId()) === undefined) return []
  const value = BigInt(String(await client.request('getBalance', `0x${account.address}`)))
  if (value === 0n) return []
  const payer = {
    ...account,
    sign: (fields) => account.sign({ ...fields, value }),
  } satisfies NativeUser['account']
  const pay = () => client.send(payer, { to, data: EMPTY_BYTES }).then(() => String(value))
  return [await attempt({ token: 'coin', amount: String(value) }, pay)]
}

async function tokensOf(
  { client, account }: NativeUser,
  only: readonly string[],
): Promise<readonly TokenBalance[]> {
  const isChosen = ({ token }: TokenBalance): boolean =>
    only.length === 0
      ? bareHex(token) !== BALANCES_ADDRESS
      : only.some((one) => bareHex(one) === bareHex(token))
  const all: TokenBalance[] = []
  for (let cursor: string | undefined; ;) {
    const page = await client.index.balances({ holder: account.address, limit: PAGE, cursor })
    all.push(...page.items.filter(isChosen))
    if (page.next === null) return all
    cursor = page.next
  }
}

/** Resolves with the amount. That of an ERC-20 token is read from its contract, because the index knows only its events. */
async function moveToken(
  user: NativeUser,
  { token, standard, tokenId, amount }: TokenBalance,
  to: string,
): Promise<string> {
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
      throw new ConsoleStateError(token, 'its transfer has left the balance unchanged')
    return String(whole)
  }
  return amount
}
