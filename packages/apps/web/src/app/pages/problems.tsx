import { useContext, useRef } from 'preact/hooks'
import type { Problem } from '../../server/problem.ts'
import { callServer } from '../net/server.ts'
import { Button } from '../parts/buttons.tsx'
import { Badge, Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { NodeLabel, nodeList } from '../parts/references.tsx'
import { useChain } from '../state/chain.ts'
import { isSilent, NodeStateContext, useIsNodeSilent } from '../state/freshness.ts'
import { loadProgress, type Sealer } from '../state/group-state.ts'
import { type TextName, useFormats, useLanguage, useText } from '../state/language.ts'
import { useSession } from '../state/session.ts'
import { useAnswer, usePeriodic, useRepeatedAnswer } from '../state/use-answer.ts'
import { FINDINGS_ZH, REASONS_ZH } from '../texts/findings.ts'

const REFRESH_MS = 3000
const EXAMINE_MS = 15_000
/** How often a stopped node is examined again. The first examination can meet a node that is still ending, and further ones cost little. */
const EXAMINE_STOPPED_MS = 3000

/** What is wrong, in the words of `bcos-ts why-stuck` and `bcos-ts doctor`. */
export function ProblemsPage() {
  const t = useText()
  const { canExamine } = useSession()
  const isAsking = useContext(NodeStateContext).kind === 'asking'
  return (
    <>
      <PageTitle title={t('problems')} />
      <NextBlockPanel />
      {canExamine ? !isAsking && <Examination /> : <p class="empty">{t('noExamination')}</p>}
    </>
  )
}

/** The text of each stage of PBFT, and whether it waits for a sealer. */
const STAGES = new Map<string, readonly [TextName, ((sealer: Sealer) => boolean)?]>([
  ['no sealer', ['stageNoSealer']],
  ['no proposal', ['stageNoProposal']],
  ['changing the view', ['stageViewChange', ({ asksForView }) => asksForView === null]],
  ['fetching transactions', ['stageFetching']],
  ['executing', ['stageExecuting']],
  ['not executable', ['stageNotExecutable']],
  ['collecting signs', ['stageSigns', ({ hasSigned }) => !hasSigned]],
  ['collecting commits', ['stageCommits', ({ hasCommitted }) => !hasCommitted]],
  ['writing the block', ['stageWriting']],
])

function NextBlockPanel() {
  const t = useText()
  const { client, height } = useChain()
  const { value, error, isOld } = useRepeatedAnswer(() => loadProgress(client), [], REFRESH_MS, [
    height,
  ])
  const isUnknown = useIsNodeSilent() || isOld
  return (
    <Panel title={t('nextBlock')}>
      {isUnknown && <p class="empty">{t('notKnownNow')}</p>}
      {!isUnknown && (value === undefined ? <Loading error={error} /> : <NextBlock {...value} />)}
    </Panel>
  )
}

function NextBlock(progress: Awaited<ReturnType<typeof loadProgress>>) {
  const t = useText()
  const { number } = useFormats()
  const { nodes, areNodesOld } = useChain()
  const { missing, stage = '', leader, quorum, pendingTransactions = 0, sealers = [] } = progress
  if (missing === undefined) return <p class="empty">{t('noProgress')}</p>
  const [text, isAwaited = () => false] = STAGES.get(stage) ?? []
  const ids = sealers.map(({ nodeId }) => nodeId)
  const awaited = sealers.filter((one) => isAwaited(one)).map(({ nodeId }) => nodeId)
  const unconnected = ids.filter((id) => nodes.every(({ nodeId }) => nodeId !== id))
  const isIdle = stage === 'no proposal' && pendingTransactions === 0
  return (
    <Facts
      facts={[
        [
          t('stage'),
          <strong>{text === undefined ? missing : t(isIdle ? 'stageIdle' : text)}</strong>,
        ],
        [t('awaitedVotes'), nodeList(awaited)],
        [t('unconnectedSealers'), areNodesOld ? t('notKnown') : nodeList(unconnected)],
        [t('leader'), leader && <NodeLabel nodeId={leader} />],
        [t('neededVotes'), quorum && number(quorum)],
        [t('pendingTransactions'), number(pendingTransactions)],
      ]}
    />
  )
}

const TONES = { wrong: 'bad', warning: 'warning', skipped: 'plain', ok: 'good' } as const
const ORDER: readonly Problem['state'][] = ['wrong', 'warning', 'skipped', 'ok']

/** A text of a finding in Chinese if it has a known code, otherwise in English. */
function FindingText({
  finding,
  part,
}: {
  readonly finding: Problem
  readonly part: 'check' | 'detail' | 'remedy'
}) {
  const language = useLanguage()
  const { code = '', values = {} } = finding.messages?.[part] ?? {}
  const text = language === 'zh' ? FINDINGS_ZH[code] : undefined
  if (text === undefined) return <bdi lang="en">{finding[part]}</bdi>
  const valueOf = (_: string, name: string): string =>
    REASONS_ZH.get(values[name] ?? '') ?? values[name] ?? ''
  return <bdi>{text.replaceAll(/\{(\w+)\}/g, valueOf)}</bdi>
}

/**
 * The findings of the node's examination. They belong to one state of the node and its peers: when that changes, they are dropped and the
 * node is examined again.
 */
function useFindings() {
  const { nodes, allianceView } = useChain()
  const node = useContext(NodeStateContext)
  const peers = isSilent(node) ? [] : nodes.map(({ nodeId }) => nodeId).toSorted()
  const isByUser = useRef({ next: true, last: true }).current
  const examine = (): Promise<readonly Problem[]> => {
    Object.assign(isByUser, { last: isByUser.next, next: false })
    return callServer(isByUser.last ? 'examine' : 'examine?unattended', {})
  }
  const answer = useAnswer(
    examine,
    [node.kind, peers.join(), allianceView.error === undefined],
    [],
    EXAMINE_MS,
  )
  // An automatic examination of a stopped node finds less than one that the user has asked for, so it must not replace that one.
  const mayRepeat = useRef(false)
  mayRepeat.current = !answer.isLoading && !(node.kind === 'failed' && isByUser.last)
  const periodMs = node.kind === 'failed' ? EXAMINE_STOPPED_MS : EXAMINE_MS
  usePeriodic(async () => (mayRepeat.current ? answer.reload() : undefined), periodMs, [periodMs])
  const again = (): void => {
    isByUser.next = true
    answer.reload()
  }
  return { ...answer, again, isAsked: answer.isLoading && (isByUser.next || isByUser.last) }
}

function Examination() {
  const t = useText()
  const { time } = useFormats()
  const { value, error, isAsked, isOld, loadedMs, again } = useFindings()
  const all = value ?? []
  const conditions = all.filter(({ isCondition }) => isCondition === true)
  // The reasons why the node may not be ready for production. As in `bcos-ts doctor`, the first error of the node is one of them.
  const reasons = [
    ...all
      .filter(({ state, isCondition }) => state === 'wrong' && isCondition !== true)
      .slice(0, 1),
    ...conditions,
  ]
  const button = <Button text={t('examineAgain')} disabled={isAsked} onClick={again} />
  return (
    <>
      <Panel title={t('examination')} actions={button}>
        <Loading error={error} isQuiet={value !== undefined || error === undefined} />
        {loadedMs === undefined ? (
          error === undefined && <p class="empty">{t('examining')}</p>
        ) : (
          <p class={isOld ? 'notice warning' : 'note'}>
            {t('examinedAt', { time: time(loadedMs) })}
          </p>
        )}
        <Findings findings={all.filter(({ isCondition }) => isCondition !== true)} />
      </Panel>
      {conditions.length > 0 && (
        <Panel title={t(reasons.every(({ state }) => state === 'ok') ? 'isReady' : 'isNotReady')}>
          <Findings findings={reasons} />
        </Panel>
      )}
    </>
  )
}

function Findings(props: { readonly findings: readonly Problem[] }) {
  const t = useText()
  const findings = props.findings.toSorted(
    (a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state),
  )
  return (
    <ul class="findings">
      {findings.map((finding) => (
        <li key={`${finding.check} ${finding.detail}`}>
          <Badge tone={TONES[finding.state]}>{t(finding.state)}</Badge>
          <div>
            <strong>
              <FindingText finding={finding} part="check" />
            </strong>
            {t('findingColon')}
            <FindingText finding={finding} part="detail" />
            {finding.remedy !== undefined && (
              <p class="note">
                <FindingText finding={finding} part="remedy" />
              </p>
            )}
          </div>
        </li>
      ))}
    </ul>
  )
}
