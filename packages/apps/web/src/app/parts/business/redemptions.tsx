/**
 * A holder redeems money, and its issuer sees what it owes.
 * @module
 */
import type { Draft } from '../../net/orders.ts'
import { useService } from '../../state/service.ts'
import type { FormValues } from '../form.tsx'
import { AgoLink } from '../references.tsx'
import { AmountField, AssetField, DraftForm, moneyIn, useChoices } from './fields.tsx'
import { AccountField } from './forms.tsx'
import { Item, ListPanel, usePaging } from './list.tsx'
import { useWords } from './words.ts'

const LISTED = 10

export function RedeemForm() {
  const words = useWords()
  const { items, error } = useChoices('balances')
  const assets = items?.map(({ asset }) => asset)
  const draftOf = (values: FormValues): Draft => {
    const body = { ...moneyIn(words, values, assets), account: values.text('account') || undefined }
    return { kind: 'redeem', path: 'redemptions', body, terms: body }
  }
  return (
    <DraftForm {...{ draftOf, error }}>
      <AssetField assets={assets} />
      <AmountField label={words.b('amount')} />
      <AccountField balances={items} />
      <p class="note">{words.b('redeemNote')}</p>
    </DraftForm>
  )
}

export function RedemptionsPanel() {
  const [{ b, exactParty, money }, paging] = [useWords(), usePaging(LISTED)]
  return (
    <ListPanel
      title={b('redemptions')}
      answer={useService('redemptions', paging.query)}
      empty={b('redemptionsNone')}
      paging={paging}
      row={(one) => (
        <Item text={b('redeemedBy', { from: exactParty(one.from?.name), money: money(one) })}>
          <AgoLink hash={one.transaction} ms={Date.parse(one.time)} />
        </Item>
      )}
    />
  )
}
