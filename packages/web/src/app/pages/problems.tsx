import { useState } from 'preact/hooks'
import type { Problem } from '../../server/problem.ts'
import { askServer } from '../net/server.ts'
import { Badge, Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { NodeLabel } from '../parts/references.tsx'
import { useChain } from '../state/chain.ts'
import { type TextName, useFormats, useText } from '../state/language.ts'
import { useAnswer, usePeriodic } from '../state/use-answer.ts'

const REFRESH_MS = 3000

/** What is wrong, in the words of `bcos-ts why-stuck` and `bcos-ts doctor`. */
export function ProblemsPage() {
  const t = useText()
  const { canExamine } = useChain()
  return (
    <>
      <PageTitle title={t('problems')} />
      <NextBlockPanel />
      {canExamine ? <FindingsPanel /> : <p class="empty">{t('noExamination')}</p>}
    </>
  )
}

interface Progress {
  readonly missing?: string
  readonly stage?: string
  readonly leader?: string | null
  readonly quorum?: number | null
  readonly pendingTransactions?: number
}

function NextBlockPanel() {
  const t = useText()
  const { number } = useFormats()
  const { client, height } = useChain()
  const answer = useAnswer(async () => {
    const found = await client.request('getConsensusProgress').catch(() => null)
    const progress: Progress = typeof found === 'object' && found !== null ? found : {}
    return progress
  }, [height])
  usePeriodic(async () => answer.reload(), REFRESH_MS, [])
  if (answer.value === undefined) return <Loading error={answer.error} />
  const { missing, stage, leader, quorum, pendingTransactions = 0 } = answer.value
  return (
    <Panel title={t('nextBlock')}>
      {missing === undefined ? (
        <p class="empty">{t('noProgress')}</p>
      ) : (
        <>
          <Facts
            facts={[
              [
                t('missing'),
                <strong key="missing" lang="en">
                  {missing}
                </strong>,
              ],
              [t('stage'), stage],
              [t('leader'), leader && <NodeLabel nodeId={leader} />],
              [t('neededVotes'), quorum && number(quorum)],
              [t('pendingTransactions'), number(pendingTransactions)],
            ]}
          />
        </>
      )}
    </Panel>
  )
}

type State = Problem['state']

const STATES: Readonly<
  Record<State, { readonly text: TextName; readonly tone: 'good' | 'bad' | 'warning' | 'plain' }>
> = {
  wrong: { text: 'wrong', tone: 'bad' },
  warning: { text: 'warning', tone: 'warning' },
  skipped: { text: 'skipped', tone: 'plain' },
  ok: { text: 'ok', tone: 'good' },
}
const ORDER: readonly State[] = ['wrong', 'warning', 'skipped', 'ok']

function FindingsPanel() {
  const t = useText()
  const [turn, setTurn] = useState(0)
  const answer = useAnswer(async () => {
    const { body } = await askServer('examine', {})
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the server of this page answers
    return Array.isArray(body) ? (body as readonly Problem[]) : []
  }, [turn])
  const findings = (answer.value ?? []).toSorted(
    (a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state),
  )
  const again = (
    <button type="button" disabled={answer.isLoading} onClick={() => setTurn(turn + 1)}>
      {t('examineAgain')}
    </button>
  )
  return (
    <Panel title={t('examination')} actions={again}>
      {answer.value === undefined && <Loading error={answer.error} />}
      <ul class="findings" lang="en">
        {findings.map(({ check, state, detail, remedy }) => (
          <li key={`${check} ${detail}`}>
            <Badge tone={STATES[state].tone}>{t(STATES[state].text)}</Badge>
            <div>
              <strong>{check}</strong>: <bdi>{detail}</bdi>
              {remedy !== undefined && <p class="remedy">{remedy}</p>}
            </div>
          </li>
        ))}
      </ul>
    </Panel>
  )
}
