/**
 * Reads what all members see of an invoice. `Receivables` has those without terms. `InvoiceBook` has the others, and all endings.
 * @module
 */
import type { SigningAccount } from '@bcos-ts/sdk'
import type { Group } from '../business/group.ts'
import { findShared } from '../business/shipped.ts'
import { fail, unlessRefused } from '../errors.ts'

export const CONFIRMED = 'Confirmed(uint256,address)'
const ENDINGS = [undefined, 'repaid', 'rejected', 'cancelled'] as const
const FIELDS = ['address', 'address', 'bytes32', 'bool']

/** Its parties are addresses. */
export interface Claim {
  readonly number: number
  /** The contract that has its token. */
  readonly contract: string
  readonly creditor: string
  readonly debtor: string
  /** The last owner, once the claim has ended. */
  readonly owner: string
  readonly document: string
  readonly isConfirmed: boolean
  readonly ending: (typeof ENDINGS)[number]
  /** The commitment to asset and amount; `undefined` without terms. */
  readonly debt: string | undefined
}

/** The register and then the book, as far as the group has them. */
export async function invoiceContracts(group: Group, block?: number): Promise<readonly string[]> {
  const found = [
    await findShared(group, 'Receivables', block),
    await findShared(group, 'InvoiceBook', block),
  ]
  return found.filter((one) => one !== undefined)
}

/** Throws `SERVICE_NOT_FOUND`. */
export async function claimOf(group: Group, number: number): Promise<Claim> {
  const [register = '', book = ''] = await invoiceContracts(group)
  const read = async (at: string, signature: string, outputs: readonly string[]) => {
    const call = { signature, values: [number], outputs }
    const values = at === '' ? undefined : await group.hidden.at(at).read(call).catch(unlessRefused)
    return values?.map(String) ?? fail('SERVICE_NOT_FOUND', `the group has no receivable ${number}`)
  }
  const [creditor = '', debtor = '', document = '', confirmed, owner = '', ending, debt] =
    book === ''
      ? [
          ...(await read(register, 'claims(uint256)', FIELDS)),
          ...(await read(register, 'ownerOf(uint256)', ['address'])),
        ]
      : await read(book, 'claimOf(uint256)', [...FIELDS, 'address', 'uint8', 'bytes32'])
  const hasTerms = Number(debt) > 0
  return {
    number,
    contract: hasTerms ? book : register,
    creditor,
    debtor,
    owner,
    document,
    isConfirmed: confirmed === 'true',
    ending: ENDINGS[Number(ending ?? 0)],
    debt: hasTerms ? debt : undefined,
  }
}

/** Also throws `SERVICE_REFUSED`, for a claim that has ended. */
export async function openClaim(group: Group, number: number): Promise<Claim> {
  const claim = await claimOf(group, number)
  return claim.ending === undefined
    ? claim
    : fail('SERVICE_REFUSED', `receivable ${number} is ${claim.ending} already`)
}

/** Lets a shared contract move the token. Each of them does that only in a transaction of the owner. */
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
