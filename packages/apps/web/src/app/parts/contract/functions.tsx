import { bareHex, messageOf } from '@bcos-ts/common/internal'
import { errorCodeOf, outcomeOf, resultCodeMessage } from '@bcos-ts/protocol/internal'
import { type AbiItem, canonicalType, signatureOf } from '@bcos-ts/protocol/internal/abi'
import { Contract, type SigningAccount, type TransactionReceipt } from '@bcos-ts/sdk'
import { assertPayableCall } from '@bcos-ts/sdk/internal'
import { useRef, useState } from 'preact/hooks'
import { OutcomeText, useAction } from '../../state/action.tsx'
import { argumentsOf } from '../../state/arguments.ts'
import { failureText } from '../../state/call-failure.ts'
import { useChain } from '../../state/chain.ts'
import type { KnownContract } from '../../state/contracts.ts'
import { type Decoded, decodeValues } from '../../state/decoding.ts'
import { useText } from '../../state/language.ts'
import { orNothing } from '../../state/or-nothing.ts'
import { OnlyForWriters } from '../../state/rights.tsx'
import { useReader, useSigner } from '../../state/signer.tsx'
import { ArgumentFields } from '../argument-fields.tsx'
import { Button, TaskButton } from '../buttons.tsx'
import { EventTable } from '../events.tsx'
import { Form, type FormValues } from '../form.tsx'
import { Panel } from '../layout.tsx'
import { AddressLink, TransactionLink } from '../references.tsx'
import { ValueList } from '../values.tsx'
import { ValueField, withCoins } from './value-field.tsx'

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

/** The heading of a function's form: its name and its parameters, whose names and types tell overloads apart. */
function Heading({ item: { name = '', inputs = [] } }: Pick<FormProps, 'item'>) {
  const parameters = inputs.map((one) => `${canonicalType(one)} ${one.name}`.trim())
  return (
    <summary>
      <span>{name}</span>
      <span class="note">({parameters.join(', ')})</span>
    </summary>
  )
}

interface Reading {
  /** The account as which the function was called; `undefined` without an open key. */
  readonly caller: string | undefined
  readonly result: Decoded | string
}

function ReadForm({ contract, item }: FormProps) {
  const t = useText()
  const { client } = useChain()
  const [signer, nobody] = [useSigner(), useReader()]
  const [reading, setReading] = useState<Reading>()
  const latest = useRef<FormValues>(undefined)
  const { inputs = [], outputs = [] } = item
  const call = async (
    account: SigningAccount,
    { texts }: FormValues,
  ): Promise<Reading['result']> => {
    const target = new Contract(contract.address, { client, account, abi: contract.abi })
    try {
      const values = await target.call(signatureOf(item), ...argumentsOf(inputs, texts('argument')))
      return { parameters: outputs, values }
    } catch (error) {
      return failureText(t, error)
    }
  }
  const read = async (form: FormValues, account = signer.account): Promise<void> => {
    latest.current = form
    setReading(undefined)
    const result = await call(account ?? nobody, form).catch(messageOf)
    if (latest.current === form) setReading({ caller: account?.address0x, result })
  }
  // Drops the shown result, which belongs only to the entries with which it was read.
  const forget = (): void => {
    latest.current = undefined
    setReading(undefined)
  }
  const readWithKey = async (): Promise<void> => {
    const [form, account] = [latest.current, await signer.request()]
    if (form !== undefined && account !== undefined) await read({ ...form }, account)
  }
  return (
    <details class="function">
      <Heading item={item} />
      <Form class="row" onSend={(form) => read(form)} onInput={forget}>
        <ArgumentFields inputs={inputs} />
        <Button text={t('read')} />
      </Form>
      <div role="status">
        {reading !== undefined && <ReadResult {...reading} item={item} onKey={readWithKey} />}
      </div>
    </details>
  )
}

function ReadResult(props: Reading & Pick<FormProps, 'item'> & { readonly onKey: () => unknown }) {
  const t = useText()
  const { result, caller, item, onKey } = props
  return (
    <>
      {typeof result === 'string' ? (
        <p class="notice bad">
          <bdi>{result}</bdi>
        </p>
      ) : (
        <ValueList {...result} />
      )}
      {item.stateMutability !== 'pure' && (
        <p class="note">
          {caller === undefined ? t('calledAsNobody') : t('calledAs')}{' '}
          {caller === undefined ? (
            <Button text={t('callAsKey')} class="small" onClick={onKey} />
          ) : (
            <AddressLink address={caller} />
          )}
        </p>
      )}
    </>
  )
}

function WriteForm({ contract, item }: FormProps) {
  const t = useText()
  const { client } = useChain()
  const action = useAction()
  const [receipt, setReceipt] = useState<TransactionReceipt>()
  const { inputs = [], outputs = [] } = item
  const { address, abi } = contract
  const send = (form: FormValues): void => {
    void action.run(async (account) => {
      setReceipt(undefined)
      const target = new Contract(address, { client, account: withCoins(account, form), abi })
      const [signature, given] = [signatureOf(item), argumentsOf(inputs, form.texts('argument'))]
      await assertPayableCall(client, signature, given)
      const sent = await target.transact(signature, ...given)
      setReceipt(sent)
      try {
        await client.requireSuccess(sent, abi)
      } catch (error) {
        return { isGood: false, text: failureText(t, error) }
      }
      const code = errorCodeOf(bareHex(address), sent.output)
      if (code === undefined) return { isGood: true, text: t('done') }
      const isGood = outcomeOf(bareHex(address), sent) === 'success'
      return { isGood, text: `${resultCodeMessage(code)} (${code})` }
    })
  }
  const results = receipt?.status === 0 ? decodeValues(outputs, receipt.output) : undefined
  return (
    <details class="function">
      <Heading item={item} />
      <Form class="row" onSend={send}>
        <ArgumentFields inputs={inputs} />
        <ValueField item={item} />
        <TaskButton task={action} text={t('signAndSend')} />
      </Form>
      <OutcomeText action={action} />
      {results !== undefined && <ValueList {...results} />}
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
