/**
 * Advises what the user can do after a system contract has refused a write.
 * @module
 */
import { isBcosError } from '@bcos-ts/common/internal'
import { ResultCode, versionRules } from '@bcos-ts/protocol/internal'
import { readList, JsonReader } from '../json/read.ts'
import { adviceOnList } from '../permission-advice.ts'
import {
  NativeAddress,
  type NativeCall,
  type NativeContract,
  type NativeResult,
} from './native-contract.ts'

/** The advice for the result of a call; `undefined` if its code says enough, or if the node does not answer. */
export async function adviceOnRefusal(
  contract: NativeContract,
  call: NativeCall,
  result: NativeResult,
): Promise<string | undefined> {
  try {
    return await findAdvice(contract, call, result)
  } catch (error) {
    // Finding the advice needs requests to the node. If one fails, the advice is left out, so that the caller still gets the contract's
    // refusal.
    if (isBcosError(error)) return undefined
    throw error
  }
}

async function findAdvice(
  contract: NativeContract,
  { signature, values: [subject] }: NativeCall,
  { code, receipt }: NativeResult,
): Promise<string | undefined> {
  switch (code) {
    case ResultCode.notManager:
      return `besides its managers, only ${await administratorsOf(contract)} may do that`
    case ResultCode.notMember:
      return `only ${await administratorsOf(contract)} may do that`
    case ResultCode.accountMissing:
      return signature.startsWith('freezeAccount(')
        ? toFreeze(contract, String(subject))
        : undefined
    case ResultCode.noAuthorized:
      if (/^(?:grant|revoke)Write\(/.test(signature)) {
        const owner = await governingOwnerOf(contract)
        const managers = `the accounts that "listContractStatusManager ${String(subject)}" shows`
        return `only ${managers}${owner === undefined ? '' : ` and the owner ${owner}`} may do that`
      }
      if (contract.address === NativeAddress.permission)
        return 'only the accounts that "listPermissionManager" shows may change permissions'
      return adviceOnList(receipt)
    default:
      return undefined
  }
}

async function toFreeze({ client, account }: NativeContract, frozen: string): Promise<string> {
  const { supportedVersion } = await client.node.getClientVersion()
  return versionRules(supportedVersion).hasAccountGas
    ? `give it gas first, in the console: grantCharger 0x${account.address}; chargeGas ${frozen} 1; freezeAccount ${frozen}`
    : 'a chain before 2.9 cannot freeze it. Keep it from a contract with grantContractWritePermission for the other accounts'
}

async function committeeOf(contract: NativeContract): Promise<readonly string[]> {
  const signature = 'listCommitteeMembers()'
  const found = await contract.at(NativeAddress.chainGovernance).readJson({ signature, values: [] })
  return readList(signature, found, (method, value) =>
    new JsonReader(method, value).text('address'),
  )
}

/** The owner of the group, while it has no committee. */
export async function governingOwnerOf(contract: NativeContract): Promise<string | undefined> {
  const owner = await contract.client.getOwner()
  return owner === undefined || (await committeeOf(contract)).length > 0 ? undefined : owner
}

async function administratorsOf(contract: NativeContract): Promise<string> {
  const members = await committeeOf(contract)
  if (members.length > 0) return `the members of the committee (${members.join(', ')})`
  const owner = await contract.client.getOwner()
  return owner === undefined
    ? 'the members of a committee, which this group lacks,'
    : `the owner ${owner}`
}
