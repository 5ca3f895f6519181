/**
 * The conditions of an audit. It offers the contracts, events and arguments that the group knows.
 * @module
 */
import { useState } from 'preact/hooks'
import { useChain } from '../state/chain.ts'
import { useContract } from '../state/contracts.ts'
import { auditOf } from '../state/index-pages.ts'
import { useText } from '../state/language.ts'
import { organisationsOf } from '../state/names.ts'
import { useAnswer } from '../state/use-answer.ts'
import { Button } from './buttons.tsx'
import { cut } from './chain-lists.tsx'
import { Form, optionsFrom, SelectField } from './form.tsx'
import { Field } from './layout.tsx'

/** The conditions as they are typed, by name. */
export type AuditFields = Readonly<Record<string, string | undefined>>
type Choice = readonly [value: string, text: string]
const OUTCOME_TEXTS = { success: 'success', failed: 'failed', refused: 'callRefused' } as const
type Kind = 'payments' | 'events' | 'transactions'

/** The most contracts that the menu offers. Others are reached by the search. */
const CHOICES_MAX = 200

export function AuditForm(props: {
  readonly kind: Kind
  readonly fields: AuditFields
  readonly onSend: (fields: AuditFields) => void
}) {
  const t = useText()
  const { names } = useChain()
  const { kind, onSend } = props
  const [fields, setFields] = useState(props.fields)
  const contracts = useContractChoices(kind)
  const controls = controlsOf(fields, setFields)
  const { select, input } = controls
  const organisations = organisationsOf(names).map(({ name, displayName }): Choice => [
    name,
    displayName,
  ])
  const moves: readonly Choice[] =
    kind === 'payments'
      ? [
          ['paid', t('payer')],
          ['received', t('payee')],
        ]
      : []
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone
  return (
    <Form class="audit" aria-label={t('auditConditions')} onSend={() => onSend(fields)}>
      {select(
        'organisation',
        t('organisation'),
        [['', t('anyChoice')], ...organisations],
        ['account'],
      )}
      {input('account', t('orAccount'), { placeholder: '0x…', clears: ['organisation'] })}
      {select('part', t('auditPart'), [['', t('partAny')], ...moves, ['signed', t('partSigned')]])}
      {select(
        'contract',
        kind === 'payments' ? t('token') : t('contract'),
        [['', t('anyChoice')], ...contracts],
        ['event', 'argument', 'method'],
      )}
      {input('since', t('periodFrom'), { type: 'date' })}
      {input('sinceTime', t('periodFromTime'), { type: 'time', hint: zone })}
      {input('until', t('periodTo'), { type: 'date' })}
      {input('untilTime', t('periodToTime'), { type: 'time' })}
      <OwnFields {...{ kind, fields, controls }} />
      <Button text={t('find')} class="main" />
    </Form>
  )
}

/** The conditions that only one kind of list has. */
function OwnFields({
  kind,
  fields,
  controls: { select, input },
}: {
  readonly kind: Kind
  readonly fields: AuditFields
  readonly controls: ReturnType<typeof controlsOf>
}) {
  const t = useText()
  const abi = useContract(chosenContractOf(fields['contract']).contract)?.abi
  const any: Choice = ['', t('anyChoice')]
  const itemsOf = (type: string) => abi?.filter((item) => item.type === type) ?? []
  const named = (
    name: string,
    label: string,
    all: readonly { readonly name?: string }[],
    clears: readonly string[] = [],
  ) => {
    const choices = [...new Set(all.map((one, at) => one.name || String(at)))].map(
      (text): Choice => [text, text],
    )
    return abi === undefined ? input(name, label) : select(name, label, [any, ...choices], clears)
  }
  if (kind === 'transactions') {
    const outcomes = Object.entries(OUTCOME_TEXTS).map(([value, text]): Choice => [value, t(text)])
    return (
      <>
        {named('method', t('calledFunction'), itemsOf('function'))}
        {select('outcome', t('result'), [any, ...outcomes])}
      </>
    )
  }
  if (kind === 'payments')
    return (
      <>
        {input('min', t('amountFrom'))}
        {input('max', t('amountTo'))}
        {select('fees', t('gasFee'), [
          ['', t('feesNotListed')],
          ['yes', t('feesListed')],
        ])}
      </>
    )
  const inputs = itemsOf('event').find(({ name }) => name === fields['event'])?.inputs ?? []
  return (
    <>
      {named('event', t('event'), itemsOf('event'), ['argument'])}
      {named('argument', t('eventArgument'), inputs)}
      {input('equals', t('valueEquals'))}
      {input('min', t('valueFrom'))}
      {input('max', t('valueTo'))}
    </>
  )
}

function controlsOf(
  fields: AuditFields,
  setFields: (change: (before: AuditFields) => AuditFields) => void,
) {
  const set = (name: string, value: string, clears: readonly string[] = []): void =>
    setFields((before) => ({
      ...before,
      ...Object.fromEntries(clears.map((one) => [one, undefined])),
      [name]: value,
    }))
  return {
    select: (
      name: string,
      label: string,
      choices: readonly Choice[],
      clears?: readonly string[],
    ) => {
      const value = fields[name] ?? ''
      const texts = new Map(choices)
      if (!texts.has(value)) texts.set(value, value)
      return (
        <SelectField
          label={label}
          name={name}
          value={value}
          onChange={({ currentTarget }) => set(name, currentTarget.value, clears)}
        >
          {optionsFrom(texts)}
        </SelectField>
      )
    },
    input: (
      name: string,
      label: string,
      options: {
        type?: 'date' | 'time'
        placeholder?: string
        hint?: string
        clears?: readonly string[]
      } = {},
    ) => {
      const { clears, hint, type, placeholder } = options
      return (
        <Field label={label} hint={hint}>
          <input
            {...{ name, placeholder }}
            {...(type === undefined ? { type: 'text' } : { type, step: 1 })}
            value={fields[name] ?? ''}
            autoComplete="off"
            onInput={({ currentTarget }) => set(name, currentTarget.value, clears)}
          />
        </Field>
      )
    },
  }
}

/** The contract of a choice, and its hidden asset if it names one. */
export function chosenContractOf(choice = ''): { contract: string; asset: string | undefined } {
  const [, contract = '', asset] = /^(\S*)(?: (.*))?$/s.exec(choice) ?? []
  return { contract, asset }
}

/**
 * The contracts and tokens that the audit form offers. Names are not unique, so each has the end of its address. All hidden assets share
 * one address.
 */
function useContractChoices(kind: Kind): readonly Choice[] {
  const [t, { client }] = [useText(), useChain()]
  const { value = [] } = useAnswer(async () => {
    const filter = { limit: CHOICES_MAX, order: 'oldest' } as const
    const [tokens, contracts] = await Promise.all([
      client.index.tokens(filter),
      kind === 'payments' ? undefined : client.index.contracts(filter),
    ])
    const ofTokens = await Promise.all(
      tokens.items
        .filter(({ asset }) => asset === undefined)
        .map(async ({ address }): Promise<Choice> => {
          const { name, symbol } = await auditOf(client).token(address)
          return [address, name || symbol]
        }),
    )
    const all = new Map([
      ...ofTokens,
      ...(contracts?.items ?? []).map(({ address, name }): Choice => [address, name]),
    ])
    const named = Array.from(all, ([address, name]): Choice => [
      address,
      name === '' ? address : `${name} (…${address.slice(-4)})`,
    ])
    const assets = tokens.items.filter(({ asset }) => asset !== undefined)
    if (assets.length === 0) return named
    const ofAssets = assets.map(({ address, asset = '' }): Choice => [
      `${address} ${asset}`,
      cut(asset),
    ])
    const hidden: Choice = [assets[0]!.address, t('allHiddenAssets')]
    return [...(kind === 'payments' ? ofAssets : []), hidden, ...named]
  }, [t])
  return value
}
