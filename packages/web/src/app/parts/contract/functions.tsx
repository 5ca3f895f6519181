import { bareHex } from '@bcos-ts/common/internal'
import { type AbiItem, signatureOf } from '@bcos-ts/protocol/abi'
import { errorCodeOf, outcomeOf, resultCodeMessage } from '@bcos-ts/protocol/internal'
import { Contract, type TransactionReceipt } from '@bcos-ts/sdk'
import { assertPayableCall } from '@bcos-ts/sdk/internal'
import { useState } from 'preact/hooks'
import { OutcomeText, useAction, useTask } from '../../state/action.tsx'
import { argumentsOf } from '../../state/arguments.ts'
import { useChain } from '../../state/chain.ts'
import { type KnownContract, valueText } from '../../state/contracts.ts'
import { decodeValues } from '../../state/decoding.ts'
import { useText } from '../../state/language.ts'
import { orNothing } from '../../state/or-nothing.ts'
import { OnlyForWriters } from '../../state/rights.tsx'
import { useReader } from '../../state/signer.tsx'
import { ArgumentFields } from '../argument-fields.tsx'
import { Button, TaskButton } from '../buttons.tsx'
import { EventTable } from '../events.tsx'
import { Form, type FormValues } from '../form.tsx'
import { Panel } from '../layout.tsx'
import { TransactionLink } from '../references.tsx'

/** A form for each function. Viewers get only those that read. */
export function FunctionPanels({ contract }: { readonly contract: KnownContract }) {
  const t = useText()
  const functions = contract.abi.filter(
    (item): item is AbiItem =>
      item.type === 'function' && orNothing(() => signatureOf(item)) !== undefined,
  )
  const panel = (title: string, items: readonly AbiItem[], FunctionForm: typeof ReadForm) => (
    <Panel title={title}>
      <div>
        {items.map((item) => (
          <FunctionForm key={signatureOf(item)} {...{ contract, item }} />
        ))}
      </div>
    </Panel>
  )
  const reading = functions.filter(isReadOnly)
  const writing = functions.filter((item) => !isReadOnly(item))
  return (
    <>
      {reading.length > 0 && panel(t('readFunctions'), reading, ReadForm)}
      {writing.length > 0 && (
        <OnlyForWriters>{panel(t('writeFunctions'), writing, WriteForm)}</OnlyForWriters>
      )}
    </>
  )
}

function isReadOnly({ constant, stateMutability }: AbiItem): boolean {
  return constant === true || stateMutability === 'view' || stateMutability === 'pure'
}

interface FormProps {
  readonly contract: KnownContract
  readonly item: AbiItem
}

function ReadForm({ contract, item }: FormProps) {
  const t = useText()
  const { client } = useChain()
  const reader = useReader()
  const { outcome: result, run } = useTask()
  const { inputs = [], name = '' } = item
  const read = ({ texts }: FormValues): Promise<void> =>
    run(async () => {
      const target = new Contract(contract.address, { client, account: reader, abi: contract.abi })
      const values = await target.call(signatureOf(item), ...argumentsOf(inputs, texts('argument')))
      return { isGood: true, text: values.map(valueText).join('\n') }
    })
  return (
    <details class="function">
      <summary>{name}</summary>
      <Form class="row" onSend={read}>
        <ArgumentFields inputs={inputs} />
        <Button text={t('read')} />
      </Form>
      <div role="status">
        {result !== undefined && (
          <pre class={`notice ${result.isGood ? 'plain' : 'bad'}`}>
            <bdi>{result.text}</bdi>
          </pre>
        )}
      </div>
    </details>
  )
}

function WriteForm({ contract, item }: FormProps) {
  const t = useText()
  const { client } = useChain()
  const action = useAction()
  const [receipt, setReceipt] = useState<TransactionReceipt>()
  const { inputs = [], outputs = [], name = '' } = item
  const send = ({ texts }: FormValues): void => {
    setReceipt(undefined)
    void action.run(async (account) => {
      const { address, abi } = contract
      const target = new Contract(address, { client, account, abi })
      const [signature, given] = [signatureOf(item), argumentsOf(inputs, texts('argument'))]
      await assertPayableCall(client, signature, given)
      const sent = await target.transact(signature, ...given)
      setReceipt(sent)
      await client.requireSuccess(sent, abi)
      const code = errorCodeOf(bareHex(address), sent.output)
      if (code !== undefined) {
        const isGood = outcomeOf(bareHex(address), sent) === 'success'
        return { isGood, text: `${resultCodeMessage(code)} (${code})` }
      }
      const values = decodeValues(outputs, sent.output)?.values.map(valueText).join(', ') ?? ''
      return { isGood: true, text: values === '' ? t('done') : t('returned', { values }) }
    })
  }
  return (
    <details class="function">
      <summary>{name}</summary>
      <Form class="row" onSend={send}>
        <ArgumentFields inputs={inputs} />
        <TaskButton task={action} text={t('signAndSend')} />
      </Form>
      <OutcomeText action={action} />
      {receipt !== undefined && (
        <>
          <p>
            {t('transaction')} <TransactionLink hash={receipt.transactionHash} />
          </p>
          {receipt.logs.length > 0 && <EventTable logs={receipt.logs} />}
        </>
      )}
    </details>
  )
}
