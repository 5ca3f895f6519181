import type { Problem } from '../../server/problem.ts'
import { callServer } from '../net/server.ts'
import { Button } from '../parts/buttons.tsx'
import { Badge, Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { NodeLabel, nodeList } from '../parts/references.tsx'
import { useChain } from '../state/chain.ts'
import { loadProgress, type Sealer } from '../state/group-state.ts'
import { type TextName, useFormats, useLanguage, useText } from '../state/language.ts'
import { useSession } from '../state/session.ts'
import { useAnswer, useRepeatedAnswer } from '../state/use-answer.ts'
import { FINDINGS_ZH, REASONS_ZH } from '../texts/findings.ts'

const REFRESH_MS = 3000

/** What is wrong, in the words of `bcos-ts why-stuck` and `bcos-ts doctor`. */
export function ProblemsPage() {
  const t = useText()
  const { canExamine } = useSession()
  return (
    <>
      <PageTitle title={t('problems')} />
      <NextBlockPanel />
      {canExamine ? <FindingsPanel /> : <p class="empty">{t('noExamination')}</p>}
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
  const { number } = useFormats()
  const { client, height, nodes } = useChain()
  const answer = useRepeatedAnswer(() => loadProgress(client), [height], REFRESH_MS)
  if (answer.value === undefined) return <Loading error={answer.error} />
  const {
    missing,
    stage = '',
    leader,
    quorum,
    pendingTransactions = 0,
    sealers = [],
  } = answer.value
  const [text, isAwaited = () => false] = STAGES.get(stage) ?? []
  const ids = sealers.map(({ nodeId }) => nodeId)
  const awaited = sealers.filter((one) => isAwaited(one)).map(({ nodeId }) => nodeId)
  const unconnected = ids.filter((id) => nodes.every(({ nodeId }) => nodeId !== id))
  const isIdle = stage === 'no proposal' && pendingTransactions === 0
  return (
    <Panel title={t('nextBlock')}>
      {missing === undefined ? (
        <p class="empty">{t('noProgress')}</p>
      ) : (
        <Facts
          facts={[
            [
              t('stage'),
              <strong>{text === undefined ? missing : t(isIdle ? 'stageIdle' : text)}</strong>,
            ],
            [t('awaitedVotes'), nodeList(awaited)],
            [t('unconnectedSealers'), nodeList(unconnected)],
            [t('leader'), leader && <NodeLabel nodeId={leader} />],
            [t('neededVotes'), quorum && number(quorum)],
            [t('pendingTransactions'), number(pendingTransactions)],
          ]}
        />
      )}
    </Panel>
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

function FindingsPanel() {
  const t = useText()
  const answer = useAnswer(() => callServer<readonly Problem[]>('examine', {}), [])
  const findings = (answer.value ?? []).toSorted(
    (a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state),
  )
  const again = (
    <Button text={t('examineAgain')} disabled={answer.isLoading} onClick={answer.reload} />
  )
  return (
    <Panel title={t('examination')} actions={again}>
      {answer.value === undefined && <Loading error={answer.error} />}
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
    </Panel>
  )
}
