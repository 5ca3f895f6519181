import type { AbiItem } from '@bcos-ts/protocol/abi'
import { addressOf, type AnyAbi, assertTimeUnitsFit, Contract } from '@bcos-ts/sdk/internal'
import { useState } from 'preact/hooks'
import type { Compiled } from '../../compiler/compile.ts'
import { OutcomeText, useAction } from '../../state/action.tsx'
import { argumentsOf } from '../../state/arguments.ts'
import { failureText } from '../../state/call-failure.ts'
import { useChain } from '../../state/chain.ts'
import { keepContract } from '../../state/kept-contracts.ts'
import { useText } from '../../state/language.ts'
import { useIsShown } from '../../state/late-outcomes.tsx'
import { linkTo } from '../../state/route.ts'
import { ArgumentFields } from '../argument-fields.tsx'
import { TaskButton } from '../buttons.tsx'
import { Checkbox, Form, type FormValues } from '../form.tsx'
import { Panel } from '../layout.tsx'
import { ValueField, withCoins } from './value-field.tsx'

const isConstructor = (item: AnyAbi[number]): item is AbiItem => item.type === 'constructor'

export function DeployPanel({ compiled }: { readonly compiled: Compiled }) {
  const t = useText()
  const chain = useChain()
  const action = useAction()
  const isShown = useIsShown()
  const [isPublished, setPublished] = useState(false)
  const { name, abi, code, needsLibraries, source, countsMilliseconds } = compiled
  const constructor = abi.find(isConstructor)
  const inputs = constructor?.inputs ?? []
  const isDeployable = code.length > 0 && !needsLibraries
  const deploy = (form: FormValues): Promise<void> =>
    action.run(async (signer) => {
      const [{ client }, { text, texts }, account] = [chain, form, withCoins(signer, form)]
      await assertTimeUnitsFit(client, compiled)
      const args = argumentsOf(inputs, texts('argument'))
      const publish = isPublished
        ? { name, source: text('source') === '' ? undefined : source }
        : undefined
      const options = { publish, countsMilliseconds }
      const deployed = await Contract.deploy({ client, account, abi }, code, args, options).catch(
        (error: unknown) => failureText(t, error),
      )
      if (typeof deployed === 'string') return { isGood: false, text: deployed }
      const address = addressOf(deployed)
      keepContract(chain, { address, name, abi })
      if (isShown()) location.hash = linkTo(chain.groupId, 'contract', address)
      return { isGood: true, text: t('deployedAt', { name, address }) }
    })
  return (
    <Panel title={t('deployContract', { name })}>
      <p>{t('codeBytes', { n: code.length })}</p>
      {!isDeployable && <p class="notice warning">{t('notDeployable')}</p>}
      {isDeployable && (
        <Form class="stack" onSend={deploy}>
          <ArgumentFields inputs={inputs} />
          <ValueField item={constructor} />
          <Checkbox
            isTick
            text={t('publishAbi')}
            checked={isPublished}
            onChange={({ currentTarget }) => setPublished(currentTarget.checked)}
          />
          <Checkbox
            isTick
            text={t('publishSource')}
            name="source"
            disabled={!isPublished || source === undefined}
          />
          <p class="note">{t('publishedForEver')}</p>
          <TaskButton task={action} text={t('deploy')} class="main" />
        </Form>
      )}
      <OutcomeText action={action} />
    </Panel>
  )
}
