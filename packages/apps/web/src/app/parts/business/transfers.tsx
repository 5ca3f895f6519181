/**
 * The form for a payment to another group, and the list of such transfers with their states. Both are absent while the group has no link.
 * @module
 */
import type { AssetLink, Transfer } from '@bcos-ts/service/internal'
import type { Draft } from '../../net/orders.ts'
import { useService } from '../../state/service.ts'
import type { FormValues } from '../form.tsx'
import { Ago } from '../references.tsx'
import { Cause } from './cause.tsx'
import {
  AmountField,
  AssetField,
  Choice,
  DraftForm,
  FormButton,
  moneyIn,
  ReferenceField,
  useChoices,
} from './fields.tsx'
import { AccountField, noted } from './forms.tsx'
import { Item, ListPanel, usePaging, UserText } from './list.tsx'
import { useWords } from './words.ts'

export function TransferButton() {
  const { b } = useWords()
  const links = useChoices('links').items?.filter(({ isOpen }) => isOpen) ?? []
  if (links.length === 0) return null
  return <FormButton text={b('transfer')} form={<TransferForm links={links} />} />
}

function TransferForm({ links }: { readonly links: readonly AssetLink[] }) {
  const words = useWords()
  const { b, exactParty } = words
  const { items, error } = useChoices('balances')
  const assets = items
    ?.map(({ asset }) => asset)
    .filter(({ name }) => links.some(({ asset }) => asset === name))
  const groups = [...new Set(links.map(({ toGroup }) => toGroup))]
  const receivers = [...new Set(links.flatMap((one) => one.receivers))]
  const draftOf = (values: FormValues): Draft => {
    const receiver = { to: values.text('to'), toGroup: values.text('toGroup') }
    const body = { ...receiver, ...moneyIn(words, values, assets), ...noted(values) }
    return { kind: 'transfer', path: 'transfers', body, terms: body }
  }
  return (
    <DraftForm {...{ draftOf, error }}>
      <Choice label={b('otherGroup')} name="toGroup" choices={groups.map((one) => [one, one])} />
      <Choice
        label={b('receiver')}
        name="to"
        choices={receivers.map((one) => [one, exactParty(one)])}
      />
      <AssetField assets={assets} />
      <AmountField label={b('amount')} />
      <AccountField balances={items} />
      <ReferenceField />
    </DraftForm>
  )
}

export function TransfersPanel({ size }: { readonly size: number }) {
  const { b, party, money } = useWords()
  const paging = usePaging(size)
  const row = (one: Transfer) => (
    <Item
      key={one.id}
      text={b(`transfer_${one.state}`, {
        money: money(one),
        from: `${party(one.from)} (${one.fromGroup})`,
        to: `${party(one.to ?? '?')} (${one.toGroup})`,
        issuer: party(one.issuer.name),
      })}
      details={
        <>
          {one.reason && <span class="problem">{b(`returned_${one.reason}`)}</span>}
          {one.problem && (
            <div class="problem">
              <Cause {...one.cause} message={one.problem} fallback={b('transferLate')} />
            </div>
          )}
          <UserText text={one.reference} />
        </>
      }
    >
      <Ago ms={Date.parse(one.time)} />
    </Item>
  )
  return (
    <ListPanel
      title={b('transfers')}
      answer={useService('transfers', paging.query)}
      {...{ paging, row }}
    />
  )
}
