/**
 * Checks how much of its space for documents an organisation has used in each group.
 * @module
 */
import type { GroupView } from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import { readNodeFolder } from '@bcos-ts/node/internal'
import { filesOf, urlOfNode } from '@bcos-ts/provision/internal/organisation'
import { Client, Documents, httpTransport } from '@bcos-ts/sdk'
import { localTokenOf } from '@bcos-ts/shell/internal'
import { type Finding, ok, type Text, warning } from './finding.ts'
import { say } from './messages.ts'
import { TIMEOUT_MS } from './node-rpc.ts'

/** A larger quota needs a vote, which takes time. */
const USED_MAX = 0.8
const MEBIBYTE = 1_048_576

/** Nothing for groups without documents, and for those that this node does not run. */
export async function checkQuotas(
  folder: string,
  groups: readonly Pick<GroupView, 'name' | 'number'>[],
): Promise<readonly Finding[]> {
  const { config, node } = filesOf(folder)
  const findings: Finding[] = []
  for (const { name, number: groupId = 0 } of groups) {
    try {
      const url = urlOfNode(readNodeFolder(config))
      const transport = httpTransport({ url, getToken: localTokenOf(node), timeoutMs: TIMEOUT_MS })
      findings.push(...(await quotasIn(new Client({ transport, groupId }), name)))
    } catch (error) {
      if (!isBcosError(error)) throw error
      findings.push(
        warning(`quotas of ${name}`, error.message, 'Repeat this when the group answers.'),
      )
    }
  }
  return findings
}

async function quotasIn(client: Client, group: string): Promise<readonly Finding[]> {
  const documents = new Documents({ client })
  const rules = await documents.rules().catch((error: unknown) => {
    // The group lacks the extension.
    if (isBcosError(error, 'PROTOCOL_DOCUMENT')) return undefined
    throw error
  })
  const member = rules && (await documents.member())
  if (rules === undefined || member === undefined) return []
  const used = await documents.usedBy(member)
  const sent = judgeQuota(say('quotaSent', { group }), used, rules.quotaBytes, 'setDocumentLimits')
  const { retainedBytes } = (await documents.retention()) ?? {}
  if (retainedBytes === undefined) return [sent]
  const kept = await documents.retainedOf(member)
  return [
    sent,
    judgeQuota(say('quotaErased', { group }), kept, retainedBytes, 'setDocumentRetention'),
  ]
}

function judgeQuota(check: Text, used: number, quota: number, command: string): Finding {
  const detail = say('quotaUsed', {
    used: Math.ceil(used / MEBIBYTE),
    quota: Math.ceil(quota / MEBIBYTE),
  })
  return used <= USED_MAX * quota
    ? ok(check, detail)
    : warning(check, detail, say('quotaRemedy', { command }))
}
