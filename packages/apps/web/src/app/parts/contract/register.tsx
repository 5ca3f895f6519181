import { parseJsonText, recordOf, textOfFile } from '@bcos-ts/common/internal'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { addressOf, type AnyAbi, registerContract } from '@bcos-ts/sdk'
import { verifySource } from '../../net/verification.ts'
import { outcomeOf, OutcomeText, useAction } from '../../state/action.tsx'
import { useChain } from '../../state/chain.ts'
import { type KnownContract, refreshContract } from '../../state/contracts.ts'
import { useText } from '../../state/language.ts'
import { orNothing } from '../../state/or-nothing.ts'
import { TaskButton } from '../buttons.tsx'
import { Checkbox, Form, type FormValues, InputField } from '../form.tsx'
import { Field, Panel } from '../layout.tsx'

type Props = { readonly address?: string; readonly contract?: KnownContract | undefined }

/** Publishes a contract that exists, such as one of Hardhat or of a factory. */
export function RegisterPanel({ address, contract }: Props) {
  const t = useText()
  const { action, register } = useRegistration(address)
  const kept = contract?.origin === 'browser' ? contract : undefined
  return (
    <Panel title={t('registerContract')}>
      <p>{t('registerContractText')}</p>
      <details>
        <summary>{t('showForm')}</summary>
        <Form class="stack" onSend={register}>
          {address === undefined && (
            <InputField label={t('address')} name="address" required spellcheck={false} />
          )}
          <Field label={t('contractName')}>
            <input name="name" required autoComplete="off" defaultValue={contract?.name} />
          </Field>
          <Field label="ABI" hint={t('abiOrFile')}>
            <textarea
              name="abi"
              rows={3}
              spellcheck={false}
              defaultValue={kept && JSON.stringify(kept.abi)}
            />
          </Field>
          <InputField
            label={t('file')}
            hint={t('buildFileHint')}
            name="file"
            type="file"
            accept=".json,.abi"
          />
          <Checkbox isTick name="source" text={t('publishBuildSource')} />
          <TaskButton task={action} text={t('signAndPublish')} />
        </Form>
      </details>
      <OutcomeText action={action} />
    </Panel>
  )
}

function useRegistration(given: string | undefined) {
  const t = useText()
  const chain = useChain()
  const action = useAction()
  /** Takes the contract's name and ABI from an ABI, an artifact, or build information, whose source must match the code at the address. */
  const describe = async (json: string, name: string, address: string) => {
    const { abi, input } = recordOf(orNothing(() => parseJsonText(json)))
    if (input === undefined)
      return { name, abi: parseAbi(abi === undefined ? json : JSON.stringify(abi)) as AnyAbi }
    const { sourceOfBuildInfo } = await import('@bcos-ts/solidity/browser')
    const source = sourceOfBuildInfo(json, name)
    const found = await verifySource(chain.groupId, address, source)
    if ('units' in found) return { name: found.contract, abi: found.abi, source }
    throw new Error(
      `${t(found.match === 'different' ? 'sourceDiffers' : 'sourceUnchecked')} ${found.reason}`,
    )
  }
  const register = ({ text, bytes }: FormValues): Promise<void> =>
    action.run(async (account) => {
      const address = addressOf(given ?? text('address').trim())
      const content = await bytes('file')
      const json = content === undefined ? text('abi') : textOfFile(content)
      const { name, abi, source } = await describe(json.trim(), text('name').trim(), address)
      const wantsSource = text('source') !== ''
      if (wantsSource && source === undefined) return { isGood: false, text: t('sourceNeedsBuild') }
      const { client } = chain
      const known = await client.index.address({ address }).catch(() => undefined)
      const isDeployer = known?.creation?.sender === addressOf(account)
      if (known?.registration && !isDeployer) return { isGood: false, text: t('registeredBefore') }
      const init = { address, name, abi, source: wantsSource ? source : undefined }
      const result = await registerContract({ client, account }, init)
      await refreshContract(chain, address)
      return outcomeOf(result, t('contractPublished', { name }))
    })
  return { action, register }
}
