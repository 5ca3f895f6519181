/**
 * Checks the agent beside the node of an organisation, and asks it whose the other nodes are.
 * @module
 */
import { dirname, resolve } from 'node:path'
import type { MemberView } from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import { connectAgent, filesOf, isOrganisation } from '@bcos-ts/provision/internal/organisation'
import { type Finding, ok, warning, wrong } from './finding.ts'
import { checkLinks } from './links.ts'
import { say } from './messages.ts'
import { whyServiceIsDown } from './service.ts'

/** A node of a member. */
export type KnownNode = Pick<MemberView, 'name' | 'nodeId' | 'endpoint' | 'isIndirect'>

/** Nothing for a node outside an alliance. */
export async function examineAlliance(
  nodeFolder: string,
): Promise<{ readonly findings: readonly Finding[]; readonly nodes: readonly KnownNode[] }> {
  const folder = dirname(resolve(nodeFolder))
  if (!isOrganisation(folder)) return { findings: [], nodes: [] }
  const check = say('agentCheck')
  try {
    const { members, problem, ledger, groups } = await connectAgent(folder).view()
    const finding =
      problem === undefined
        ? ok(check, say('agentRuns', { count: members.length }))
        : warning(check, problem, say('agentRemedy'))
    const further = members.flatMap(({ name, furtherNodes = [] }) =>
      furtherNodes.map((node) => Object.assign({ name }, node)),
    )
    const few = [{ name: '1', ...ledger }, ...groups]
      .filter(({ chain, needsAllSealers }) => chain !== undefined && needsAllSealers)
      .map(({ name }) => name)
    const risks =
      few.length === 0
        ? []
        : [
            warning(
              say('spareSealerCheck'),
              say('noSpareSealer', { groups: few.join(', ') }),
              say('noSpareSealerRemedy'),
            ),
          ]
    return {
      findings: [finding, ...whyServiceIsDown(folder), ...checkLinks(folder), ...risks],
      nodes: [...members, ...further],
    }
  } catch (error) {
    if (!isBcosError(error)) throw error
    const detail = say('agentSilent')
    return {
      findings: [
        warning(check, detail, say('agentSilentRemedy', { script: filesOf(folder).startAll })),
      ],
      nodes: [],
    }
  }
}

/** Adds that a member can recover a node key that is missing or damaged. */
export function withRecovery(nodeFolder: string, findings: readonly Finding[]): readonly Finding[] {
  const folder = dirname(resolve(nodeFolder))
  const isAboutKey = findings.some(
    ({ state, check, detail }) =>
      state === 'wrong' && /^node: key|node\.key/.test(`${check} ${detail}`),
  )
  if (!isAboutKey || !isOrganisation(folder)) return findings
  return [
    ...findings,
    warning(say('agentCheck'), say('keyHasCopy'), `bcos-ts alliance recover --folder ${folder}`),
  ]
}

/** In an alliance the agents write the lists of nodes, so a refusal means that the key of this node is no longer its present one. */
export function withMemberRemedy(
  nodeFolder: string,
  findings: readonly Finding[],
): readonly Finding[] {
  const folder = dirname(resolve(nodeFolder))
  if (!isOrganisation(folder)) return findings
  return findings.map((finding) => {
    const { check = finding.check, detail } = finding.messages ?? {}
    return detail?.code === 'peerRefuses'
      ? wrong(check, detail, say('memberRefusesRemedy', { folder }))
      : finding
  })
}
