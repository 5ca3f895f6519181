/**
 * The forms that prepare an order, and their fields. Parties and assets are chosen, never typed.
 * @module
 */
import type { Asset, Party } from '@bcos-ts/service/internal'
import { type ComponentChildren, createContext } from 'preact'
import { useContext, useState } from 'preact/hooks'
import type { Draft } from '../../net/orders.ts'
import type { Reads } from '../../net/service.ts'
import { readAmount } from '../../state/amounts.ts'
import { useService } from '../../state/service.ts'
import { Button } from '../buttons.tsx'
import { Form, type FormValues, InputField, optionsFrom, SelectField } from '../form.tsx'
import { Loading } from '../layout.tsx'
import { Waiting } from './cause.tsx'
import { CloseButton, Dialog, type DialogButtonProps } from './dialog.tsx'
import { ConfirmContext, type KeptForm } from './draft-button.tsx'
import { assetText, useWords, type Words } from './words.ts'

/** How often the choices in a form are read again. They change seldom. */
export const CHOICES_MS = 15_000

/** The items of a list from which a form lets the user choose. */
export function useChoices<TPath extends 'assets' | 'balances' | 'links' | 'parties'>(path: TPath) {
  const { value, error } = useService(path, {}, CHOICES_MS)
  const items: Reads[TPath]['items'] | undefined = value?.items
  return { items, error }
}

/** Hides the dialog of a `FormButton`. A form outside one stays on its page. */
const HideContext = createContext<(() => KeptForm) | undefined>(undefined)

/** A form that makes a draft and asks the user to confirm it. `draftOf` throws an error that says what to correct. */
export function DraftForm(props: {
  readonly draftOf: (values: FormValues) => Draft | Promise<Draft>
  readonly error?: unknown
  readonly children: ComponentChildren
}) {
  const { b } = useWords()
  const [confirm, hide] = [useContext(ConfirmContext), useContext(HideContext)]
  const [problem, setProblem] = useState<unknown>()
  const send = async (values: FormValues): Promise<void> => {
    try {
      const draft = await props.draftOf(values)
      setProblem(undefined)
      confirm(draft, hide?.())
    } catch (error) {
      setProblem(error)
    }
  }
  return (
    <Form class="stack" onSend={send}>
      {props.children}
      <Loading error={problem} isQuiet />
      <Waiting error={props.error} isQuiet />
      <div class="row">
        <Button text={b('continue')} class="main" />
        {hide !== undefined && <CloseButton text={b('cancel')} />}
      </div>
    </Form>
  )
}

/** A button that opens a form in a dialog. */
export function FormButton(props: DialogButtonProps & { readonly form: ComponentChildren }) {
  const { text, title = text, form } = props
  const [state, setState] = useState<'closed' | 'open' | 'hidden'>('closed')
  const [open, close] = [() => setState('open'), () => setState('closed')]
  const hide = (): KeptForm => {
    setState((before) => (before === 'open' ? 'hidden' : before))
    return { reopen: open, discard: close }
  }
  return (
    <>
      <Button class={props.class} text={text} onClick={open} />
      {state !== 'closed' && (
        <Dialog title={title} isHidden={state === 'hidden'} onClose={close}>
          <HideContext.Provider value={hide}>{form}</HideContext.Provider>
        </Dialog>
      )}
    </>
  )
}

/** A menu in a form. Nothing is chosen at first, unless there is only one choice. */
export function Choice(props: {
  readonly label: string
  readonly name: string
  readonly choices: readonly (readonly [value: string, text: string])[] | undefined
  readonly isOptional?: boolean
}) {
  const { b } = useWords()
  const { label, name, choices = [] } = props
  return (
    <SelectField label={label} name={name} required={props.isOptional !== true}>
      {choices.length !== 1 && (
        <option key="" value="">
          {b(props.choices?.length === 0 ? 'noChoice' : 'choose')}
        </option>
      )}
      {optionsFrom(new Map(choices))}
    </SelectField>
  )
}

export function partyChoices({ exactParty }: Words, parties: readonly Party[] | undefined) {
  return parties && [...new Map(parties.map(({ name }) => [name, exactParty(name)]))]
}

export function assetChoices({ b, party }: Words, assets: readonly Asset[] | undefined) {
  const textOf = ({ name, issuer }: Asset): string =>
    issuer === undefined
      ? assetText(name)
      : b('assetOf', { asset: assetText(name), issuer: party(issuer.name) })
  return assets && [...new Map(assets.map((one) => [one.name, textOf(one)]))]
}

export function AssetField(props: {
  readonly assets: readonly Asset[] | undefined
  readonly isOptional?: boolean
}) {
  const words = useWords()
  const { assets, isOptional = false } = props
  const choices = assetChoices(words, assets)
  return <Choice label={words.b('asset')} name="asset" {...{ choices, isOptional }} />
}

export function ReferenceField({ value }: { readonly value?: string }) {
  const { b } = useWords()
  return (
    <InputField
      label={b('reference')}
      hint={b('referenceHint')}
      name="reference"
      defaultValue={value}
      maxLength={100}
    />
  )
}

export function AmountField(props: {
  readonly label: string
  readonly name?: string
  readonly value?: string | undefined
  readonly isOptional?: boolean
}) {
  const { label, name = 'amount', value = '', isOptional = false } = props
  return (
    <InputField
      {...{ label, name }}
      defaultValue={value}
      inputMode="decimal"
      required={!isOptional}
    />
  )
}

/** The typed amount as the service takes it. Throws an error with the cause of a refusal. */
export function amountIn({ b }: Words, text: string, { name, decimals }: Asset): string {
  const typed = readAmount(text, decimals)
  if ('amount' in typed) return typed.amount
  throw new Error(b(typed.problem, { text, asset: assetText(name), decimals }))
}

/** The fields `asset` and `amount` of a form. Throws as {@link amountIn} does, and for zero. */
export function moneyIn(words: Words, { text }: FormValues, assets: readonly Asset[] = []) {
  const asset = assets.find(({ name }) => name === text('asset'))
  if (asset === undefined) throw new Error(words.b('chooseAsset'))
  const amount = amountIn(words, text('amount'), asset)
  if (!/[1-9]/.test(amount)) throw new Error(words.b('amountZero'))
  return { asset: asset.name, amount }
}

export function Boxes(props: {
  readonly legend: string
  readonly name: string
  readonly choices: readonly (readonly [value: string, text: string])[] | undefined
  readonly chosen?: readonly string[] | undefined
}) {
  const { legend, name, choices = [], chosen = [] } = props
  if (choices.length === 0) return null
  return (
    <fieldset class="boxes">
      <legend>{legend}</legend>
      {choices.map(([value, text]) => (
        <label key={value}>
          <input type="checkbox" {...{ name, value }} defaultChecked={chosen.includes(value)} />
          <bdi>{text}</bdi>
        </label>
      ))}
    </fieldset>
  )
}
