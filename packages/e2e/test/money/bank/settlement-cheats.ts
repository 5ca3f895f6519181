/**
 * What a creator or a sender tries against the rules of hidden settlement. Each attempt must fail in a group with the
 * extension `ownership`.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import {
  allowHiddenAuditor,
  createAuditorChange,
  createViewingKey,
  type HiddenAssetContract,
  publicViewingKey,
  replaceHiddenAuditor,
  requiredHiddenAuditors,
} from '@bcos-ts/privacy'
import { codeOf } from '@bcos-ts/privacy/internal'
import { NativeAddress } from '@bcos-ts/protocol/abi'
import { Governance, type NativeContract } from '@bcos-ts/sdk'
import type { Report } from './findings.ts'

export async function hasOwnership(native: NativeContract): Promise<boolean> {
  return (await requiredHiddenAuditors(native)) !== undefined
}

export function succeeds(attempt: Promise<unknown>): Promise<boolean> {
  return attempt.then(
    () => true,
    (error: unknown) => (isBcosError(error) ? false : Promise.reject(error)),
  )
}

/** Its writes are only calls, so that a success is seen but does not change the group. */
export function onTrial(native: NativeContract): HiddenAssetContract {
  return {
    account: native.account,
    read: (call) => native.read(call),
    write: (call) => native.read(call),
  }
}

/** The creator of a vault restricts its writers, and only then starts it. */
export async function lockNewVault(
  creator: NativeContract,
  { maker, token }: Readonly<Record<'maker' | 'token', string>>,
  report: Report,
): Promise<void> {
  const { address, suite } = creator.account
  const made = creator.at(maker)
  await made.write({ signature: 'make(bytes)', values: [codeOf('HiddenVault', suite.name)] })
  const [vault] = await made.read({ signature: 'vault()', values: [], outputs: ['address'] })
  const grant = { signature: 'grantWrite(address,address)', values: [String(vault), address] }
  const { code } = await creator.at(NativeAddress.permission).write(grant)
  if (code > 0 && (await succeeds(made.read({ signature: 'start(address)', values: [token] }))))
    report('access', 'a vault starts although only its creator may use it')
}

/** The sender of an open swap pauses its account in the asset of the price. */
export function canPauseBonds(sender: NativeContract): Promise<boolean> {
  const values = ['bond', sender.account.address, publicViewingKey(createViewingKey())]
  return succeeds(sender.read({ signature: 'announceKey(string,address,bytes)', values }))
}

/** One of several voters agrees to a key of the creator, which then tries to make it that of the auditor. */
export async function seizeAuditor(
  creator: NativeContract,
  { voter, sealers }: { readonly voter: HiddenAssetContract; readonly sealers: number | undefined },
  report: Report,
): Promise<void> {
  const [asset, viewingKey] = ['backed', createViewingKey()]
  await allowHiddenAuditor(voter, asset, publicViewingKey(viewingKey))
  const change = await createAuditorChange(creator, { asset, viewingKey })
  if (!(await succeeds(replaceHiddenAuditor(onTrial(creator), asset, change)))) return
  if ((sealers ?? (await new Governance(creator).listCommitteeMembers()).length) > 1)
    report('rights', 'one voter has given the consent of the group to an auditor')
}
