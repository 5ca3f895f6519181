/**
 * Reads the public part of a receivable, which the code calls a *claim*. The contract `Receivables` has those without terms.
 * `InvoiceBook` has the others, and records how each has ended.
 * @module
 */
import type { SigningAccount } from '@bcos-ts/sdk'
import type { Group } from '../business/group.ts'
import { findShared } from '../business/shipped.ts'
import { fail, unlessRefused } from '../errors.ts'

export const CONFIRMED = 'Confirmed(uint256,address)'
const ENDINGS = [undefined, 'repaid', 'rejected', 'cancelled'] as const
const FIELDS = ['address', 'address', 'bytes32', 'bool']

/** The public state of a receivable. `creditor`, `debtor` and `owner` are addresses. */
export interface Claim {
  readonly number: number
  /** The address of the contract in which the receivable is a token. */
  readonly contract: string
  readonly creditor: string
  readonly debtor: string
  /** The present owner, or the last one if the receivable has ended. */
  readonly owner: string
  readonly document: string
  readonly isConfirmed: boolean
  readonly ending: (typeof ENDINGS)[number]
  /** The commitment to asset and amount; `undefined` without terms. */
  readonly debt: string | undefined
}

/** Returns the addresses of `Receivables` and then `InvoiceBook`, as far as the group has them. */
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

/** Reads a receivable by its number. Throws `SERVICE_NOT_FOUND`. */
export async function claimOf(group: Group, number: number): Promise<Claim> {
  return (
    (await findClaim(group, number)) ??
    fail('SERVICE_NOT_FOUND', `the group has no receivable ${number}`)
  )
}

/**
 * Reads a receivable, or returns `undefined` if there is none. Even a number below the highest one has none if its `issue` call was
 * cut short.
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

/** Reads a receivable that has not ended. Throws `SERVICE_NOT_FOUND`, and `SERVICE_REFUSED` for one that has ended. */
export async function openClaim(group: Group, number: number): Promise<Claim> {
  const claim = await claimOf(group, number)
  return claim.ending === undefined
    ? claim
    : fail('SERVICE_REFUSED', `receivable ${number} is ${claim.ending} already`)
}

/** Allows a shared contract to move the receivable's token. Each of those contracts does that only in a transaction of the owner. */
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
