/**
 * Reads the public part of a receivable, which the code calls a *claim*. An invoice can have encrypted *terms* (number,
 * amount, asset and due date). Receivables without terms are in the contract `Receivables`. Those with terms are in
 * `InvoiceBook`, which also records how each receivable has ended.
 * @module
 */
import type { SigningAccount } from '@bcos-ts/sdk'
import type { Group } from '../chain/group.ts'
import { findShared } from '../chain/shipped.ts'
import { refuse, unlessRefused } from '../errors.ts'

export const CONFIRMED = 'Confirmed(uint256,address)'
const ENDINGS = [undefined, 'repaid', 'rejected', 'cancelled'] as const
const FIELDS = ['address', 'address', 'bytes32', 'bool']

/** The public state of a receivable. `creditor`, `debtor` and `owner` are addresses. */
export interface Claim {
  readonly number: number
  /** The address of the NFT contract that represents the receivable as a token. */
  readonly contract: string
  readonly creditor: string
  readonly debtor: string
  /** The present owner, or the last one if the receivable has ended. */
  readonly owner: string
  readonly document: string
  readonly isConfirmed: boolean
  readonly ending: (typeof ENDINGS)[number]
  /**
   * A hash that commits to the invoice's asset and amount without revealing them. `undefined` if the invoice has no
   * such terms on the chain.
   */
  readonly debt: string | undefined
}

/**
 * Returns the addresses of the group's invoice contracts, `Receivables` and then `InvoiceBook`. One that is not
 * deployed is left out.
 */
export async function invoiceContracts(group: Group, block?: number): Promise<readonly string[]> {
  const found = [
    await findShared(group, 'Receivables', block),
    await findShared(group, 'InvoiceBook', block),
  ]
  return found.filter((one) => one !== undefined)
}

/** Returns the highest receivable number of the group so far. */
export async function claimCount(group: Group): Promise<number> {
  const register = await findShared(group, 'Receivables')
  return register === undefined ? 0 : Number(await group.read(register, 'count()', 'uint256'))
}

export const isOpenFor = ({ ending, debtor, owner }: Claim, accounts: readonly string[]): boolean =>
  ending === undefined && (accounts.includes(debtor) || accounts.includes(owner))

/** Reads a receivable by its number. Throws `SERVICE_NOT_FOUND` if the group has none with that number. */
export async function claimOf(group: Group, number: number): Promise<Claim> {
  return (await findClaim(group, number)) ?? refuse('noReceivable', { receivable: number })
}

/**
 * Reads a receivable, or returns `undefined` if there is none. Numbers can have gaps: a call of `issue` that was cut
 * short uses up a number without creating a receivable.
 */
export async function findClaim(group: Group, number: number): Promise<Claim | undefined> {
  const [register, book] = await invoiceContracts(group)
  if (register === undefined) return undefined
  const read = async (at: string, signature: string, outputs: readonly string[]) =>
    (await group.hidden.at(at).read({ signature, values: [number], outputs })).map(String)
  const [creditor = '', debtor = '', document = '', confirmed, owner = '', ending, debt] =
    book === undefined
      ? [
          ...(await read(register, 'claims(uint256)', FIELDS)),
          await group.read(register, 'ownerOf(uint256)', 'address', number).catch(unlessRefused),
        ]
      : await read(book, 'claimOf(uint256)', [...FIELDS, 'address', 'uint8', 'bytes32'])
  if (Number(owner) === 0) return undefined
  const hasTerms = Number(debt) > 0
  return {
    number,
    contract: hasTerms && book !== undefined ? book : register,
    creditor,
    debtor,
    owner,
    document,
    isConfirmed: confirmed === 'true',
    ending: ENDINGS[Number(ending ?? 0)],
    debt: hasTerms ? debt : undefined,
  }
}

/**
 * Reads an open receivable. Throws `SERVICE_NOT_FOUND` if there is none with this number, and `SERVICE_REFUSED` if it
 * has ended.
 */
export async function openClaim(group: Group, number: number): Promise<Claim> {
  const claim = await claimOf(group, number)
  return claim.ending === undefined
    ? claim
    : refuse('invoiceEnded', { receivable: number, ending: claim.ending })
}

/**
 * Allows `mover`, one of the contracts that all members share, to transfer the receivable's NFT. That is safe, because
 * those contracts transfer it only in a transaction that its owner sends.
 */
export async function approveClaim(
  group: Group,
  owner: SigningAccount,
  { contract, number }: Claim,
  mover: string,
): Promise<void> {
  if (contract === mover) return
  if ((await group.read(contract, 'getApproved(uint256)', 'address', number)) === mover) return
  const call = { signature: 'approve(address,uint256)', values: [mover, number] }
  await group.contract(owner, contract).write(call)
}
