/**
 * An asset of `asset create`, whose auditor has lost its key. Only the account behind its contract replaces that key, only with
 * the vote of the group, and only with the extension `asset_creators`.
 * @module
 */
import { Buffer } from 'node:buffer'
import { concatBytes } from '@bcos-ts/common'
import {
  allowHiddenAuditor,
  createAuditorChange,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  hiddenAssetAuditor,
  publicViewingKey,
  replaceHiddenAuditor,
} from '@bcos-ts/privacy'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { Governance, NativeContract } from '@bcos-ts/sdk'
import { SHIPPED } from '@bcos-ts/service/internal'
import type { Books } from './books.ts'
import type { Report } from './findings.ts'
import type { Network } from './network.ts'
import { membersOf } from './node-files.ts'
import type { AccountName, Features } from './plan.ts'
import { hasOwnership, onTrial, succeeds } from './settlement-cheats.ts'

const ASSET = 'shipped'

type Scene = Readonly<{ features: Features; books: Books; network: Network; report: Report }>

/** The writes of `orderingAs` are orders of the plan. Resolves with whether the asset has got a new auditor. */
export async function replaceShippedAuditor(
  { features, books, network, report }: Scene,
  orderingAs: (by: AccountName) => HiddenAssetContract,
): Promise<boolean> {
  const { client, id: groupId } = books.group
  const nativeOf = (by: AccountName) =>
    new NativeContract({ client, account: network.account(by) }, HIDDEN_ASSET_ADDRESS)
  const [issuer, viewingKey] = [nativeOf('bank'), createViewingKey()]
  if (!(await hasOwnership(issuer))) return false
  const values = [ASSET, 2, publicViewingKey(createViewingKey())]
  await issuer.deploy((suite) =>
    concatBytes(
      Buffer.from(SHIPPED[`HiddenIssuer ${suite}`]!, 'base64'),
      encodeAbi(['string', 'uint8', 'bytes'], values),
    ),
  )
  const change = await createAuditorChange(issuer, { asset: ASSET, viewingKey })
  const could = (by: AccountName) =>
    succeeds(replaceHiddenAuditor(onTrial(nativeOf(by)), ASSET, change))
  if (await could('bank')) report('rights', 'an issuer replaces its auditor alone')
  const members = membersOf(features, groupId)
  const voters =
    features.groups[groupId].access === 'closed'
      ? members.length
      : (await new Governance(issuer).listCommitteeMembers()).length
  const votes = []
  for (const by of members)
    votes.push(
      await succeeds(allowHiddenAuditor(orderingAs(by), ASSET, publicViewingKey(viewingKey))),
    )
  for (const by of ['alice', members[0]!] as const)
    if (await could(by)) report('rights', 'a vote replaces an auditor without the issuer')
  const isPossible = await could('bank')
  if (isPossible && features.isOlder === true)
    report('rights', 'an issuer counts as creator without the extension')
  if (!isPossible && features.isOlder !== true && voters > 1 && !votes.includes(false))
    report('access', 'issuer and vote do not replace the auditor of a shipped asset')
  if (!isPossible) return false
  await succeeds(replaceHiddenAuditor(orderingAs('bank'), ASSET, change))
  return (await hiddenAssetAuditor(issuer, ASSET)).replacedIn !== undefined
}
