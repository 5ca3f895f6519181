import { isBcosError, messageOf, systemClock } from '@bcos-ts/common/internal'
import { useContext, useMemo } from 'preact/hooks'
import { Button } from '../parts/buttons.tsx'
import { PageLink } from '../parts/references.tsx'
import { isSilent, type NodeState, NodeStateContext, useLacks } from '../state/freshness.ts'
import { useFormats, useLanguage, useText } from '../state/language.ts'
import { useRoute } from '../state/route.ts'
import { useSession } from '../state/session.ts'
import { LiveContext } from '../state/use-answer.ts'

/** Says above every page what is old or unknown in it. It is empty while all is current. */
export function FreshnessNotice({ onResume }: { readonly onResume: () => void }) {
  return (
    <div class="freshness" aria-live="polite">
      <Notice onResume={onResume} />
    </div>
  )
}

function Notice({ onResume }: { readonly onResume: () => void }) {
  const t = useText()
  const { time } = useFormats()
  const space = useLanguage() === 'zh' ? '' : ' '
  const [node, isLive] = [useContext(NodeStateContext), useContext(LiveContext)]
  const { oldestMs, hasUnknown } = useLacks()
  const pausedMs = useMemo(() => systemClock.nowMs(), [isLive])
  const asOf = (ms: number) => ({ time: time(Math.min(ms, oldestMs ?? ms)) })
  if (!isLive) {
    return (
      <p class="notice warning">
        {t('pausedAt', asOf(node.answeredMs ?? pausedMs))}{' '}
        <Button text={t('resume')} class="link" onClick={onResume} />
      </p>
    )
  }
  if (isSilent(node)) {
    const sentences = [
      t(isConsoleSilent(node) ? 'consoleSilent' : 'nodeSilent'),
      node.answeredMs !== undefined && t('valuesAsOf', asOf(node.answeredMs)),
      t('triesAgain'),
    ]
    return (
      <p class="notice bad">
        {sentences.filter(Boolean).join(space)} <Cause node={node} />
      </p>
    )
  }
  if (oldestMs === undefined && !hasUnknown) return null
  const sentences = [
    oldestMs !== undefined && t('partsOld', asOf(oldestMs)),
    hasUnknown && t('partsUnknown'),
    t('triesAgain'),
  ]
  return <p class="notice warning">{sentences.filter(Boolean).join(space)}</p>
}

function isConsoleSilent({ error }: NodeState): boolean {
  return isBcosError(error, 'SDK_NO_CONNECTION') && error.details['url'] === location.host
}

/** Shows why the node is silent. Only the page of problems has the English details of a lost connection; other pages link to it. */
function Cause({ node }: { readonly node: NodeState }) {
  const t = useText()
  const [{ page }, { role }] = [useRoute(), useSession()]
  if (page === 'problems')
    return node.error === undefined ? null : <small lang="en">{messageOf(node.error)}</small>
  if (role === 'clerk' || isConsoleSilent(node)) return null
  return <PageLink to="problems" text={t('seeProblems')} />
}
