import { formatAmount } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { alliance } from '../net/alliance.ts'
import type { Task } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { auditOf } from '../state/index-pages.ts'
import { useText } from '../state/language.ts'
import { useIsShown } from '../state/late-outcomes.tsx'
import { Button } from './buttons.tsx'
import { shortText } from './references.tsx'

const LISTED = 5

/** Asks first, and names the assets that could not move any more. */
export function LeaveButton(props: {
  readonly name: string
  readonly groupId: number
  readonly self: string
  readonly task: Task
}) {
  const t = useText()
  const { client } = useChain()
  const { name, groupId, self, task } = props
  const [isAsking, setAsking] = useState(false)
  const isShown = useIsShown()
  const warnings = async (): Promise<readonly string[]> => {
    const { items, unknown } = await alliance.holdings()
    const held = items.filter(({ group }) => group === name)
    if (held.length === 0) return unknown.includes(name) ? [t('holdingsUnknown')] : []
    const lines = held.slice(0, LISTED).map(async ({ account, token, amount }) => {
      const { symbol, decimals, hasUnknownDecimals } = await auditOf(client.group(groupId)).token(
        token,
      )
      const unit = hasUnknownDecimals ? ` ${t('smallestUnits')}` : ''
      return `${shortText(account)}: ${formatAmount(amount, decimals)}${unit} ${symbol || shortText(token)}`
    })
    return [t('holdingsStay', { n: held.length }), ...(await Promise.all(lines))]
  }
  const leave = async (): Promise<void> => {
    setAsking(true)
    const lines = await warnings().catch(() => [t('holdingsUnknown')])
    setAsking(false)
    if (!isShown()) return
    if (!confirm([t('leaveQuestion', { name }), '', ...lines, t('holdingsHidden')].join('\n')))
      return
    await task.run(() => alliance.changeRole({ groups: [name], member: self, role: 'none' }))
  }
  return (
    <div class="row">
      <Button text={t('leave')} class="danger" disabled={isAsking || task.isBusy} onClick={leave} />
    </div>
  )
}
