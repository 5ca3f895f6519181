import { Documents } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { OutcomeText, useAction } from '../../state/action.tsx'
import { useChain } from '../../state/chain.ts'
import { useClosedGroup } from '../../state/closed-group.ts'
import { useText } from '../../state/language.ts'
import { accountName } from '../../state/names.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { TaskButton } from '../buttons.tsx'
import { Form, type FormValues, InputField } from '../form.tsx'
import { Loading, Panel } from '../layout.tsx'

const MEBIBYTE = 1_048_576
const DAY_SECONDS = 86_400

function useTerms() {
  const { client, names, hasAlliance } = useChain()
  const { value: group } = useClosedGroup()
  // Whether an address is that of an organisation. Additional nodes have entries on the chain too.
  const isOrganisation = (address: string): boolean =>
    !hasAlliance ||
    names.organisations.some(({ accounts }) =>
      accounts.some((one) => one.address === address && one.group === undefined),
    )
  return useAnswer(async () => {
    const documents = new Documents({ client })
    const [{ regulators = [], quotaBytes }, own] = await Promise.all([
      documents.rules(),
      documents.member(),
    ])
    const members = (group?.members ?? []).map(({ member }) => `0x${member}`).filter(isOrganisation)
    return {
      regulators,
      others: [...new Set([...members, ...regulators])].filter((one) => one !== own),
      used: own === undefined ? 0 : (await documents.usedBy(own)) / MEBIBYTE,
      quota: quotaBytes / MEBIBYTE,
    }
  }, [group])
}

export function SendPanel({ onSent }: { readonly onSent: () => void }) {
  const t = useText()
  const chain = useChain()
  const action = useAction()
  const [progress, onProgress] = useState(0)
  const { value: terms, error, reload } = useTerms()
  if (terms === undefined) return <Loading error={error} />
  const { regulators, others, ...space } = terms
  const send = ({ text, texts, file, clear }: FormValues): Promise<void> =>
    action.run(async (account) => {
      const content = file('file')
      const to =
        texts('to').length > 0 ? texts('to') : others.filter((one) => regulators.includes(one))
      if (content === undefined || to.length === 0)
        return { isGood: false, text: t('documentNobody') }
      const eraseAfterSeconds = Number(text('days')) * DAY_SECONDS || undefined
      onProgress(0)
      await new Documents({ client: chain.client, account }).send({
        name: content.name,
        content,
        to,
        eraseAfterSeconds,
        onProgress,
      })
      clear()
      reload()
      onSent()
      return { isGood: true, text: t('done') }
    })
  return (
    <Panel title={t('documentSend')}>
      <Form class="stack" onSend={send}>
        <InputField label={t('documentFile')} name="file" type="file" required />
        <div class="choices" role="group" aria-label={t('documentTo')}>
          {t('documentTo')}
          {others.map((one) => {
            const isRegulator = regulators.includes(one)
            return (
              <label key={one} title={one}>
                <input
                  type="checkbox"
                  name="to"
                  value={one}
                  disabled={isRegulator}
                  defaultChecked={isRegulator}
                />{' '}
                <bdi class="long">{accountName(chain, one) ?? one}</bdi>{' '}
                {isRegulator && `(${t('kindRegulator')})`}
              </label>
            )
          })}
        </div>
        <InputField label={t('documentDays')} name="days" type="number" min={1} max={36_500} />
        <p class="note">{t('documentSpace', space)}</p>
        <div>
          <TaskButton task={action} text={t('signAndSend')} />{' '}
          {action.isBusy && <progress aria-label={t('documentSend')} value={progress} />}
        </div>
      </Form>
      <OutcomeText action={action} />
    </Panel>
  )
}
