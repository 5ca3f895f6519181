import type { Asset } from '@bcos-ts/service/internal'
import type { Draft } from '../net/orders.ts'
import { AmountField, AssetField, DraftForm, moneyIn } from '../parts/business/fields.tsx'
import { ApprovalsPanel } from '../parts/business/operation-panels.tsx'
import { Orders } from '../parts/business/orders.tsx'
import { RedemptionsPanel } from '../parts/business/redemptions.tsx'
import { RulePanel } from '../parts/business/rule-form.tsx'
import { useWords } from '../parts/business/words.ts'
import { type FormValues, InputField, SelectField } from '../parts/form.tsx'
import { Field, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { rightOf } from '../state/rights.tsx'
import { useService } from '../state/service.ts'

/** An administrator creates and issues assets, and decides what needs a second person. */
export function RulesPage() {
  const t = useText()
  const mayAct = rightOf(useChain()) !== 'read'
  return (
    <Orders title={<PageTitle title={t('assetsAndRule')} />}>
      <ApprovalsPanel />
      {mayAct ? <Panels /> : <p class="note">{t('onlyReads')}</p>}
    </Orders>
  )
}

function Panels() {
  const { value, error } = useService('assets')
  return (
    <>
      <Loading error={error} isQuiet />
      <div class="columns">
        <div>
          <NewAssetPanel />
          <IssuePanel assets={value?.items.filter(({ issuer }) => issuer?.isOwn) ?? []} />
        </div>
        <div>
          <RulePanel assets={value?.items} />
          {value?.items.some(({ issuer }) => issuer?.isOwn) && <RedemptionsPanel />}
        </div>
      </div>
    </>
  )
}

function NewAssetPanel() {
  const [t, { b }] = [useText(), useWords()]
  const draftOf = ({ text, clear }: FormValues): Draft => {
    const name = text('name').normalize('NFKC').trim().toLowerCase()
    if (!/^[a-z\u4E00-\u9FFF][a-z\d\u4E00-\u9FFF-]{0,19}$/.test(name))
      throw new Error(b('assetNameRule'))
    const body = {
      name,
      decimals: Number(text('decimals')),
      isPublic: text('amounts') === 'public',
    }
    clear()
    return { kind: 'createAsset', path: 'assets', body, terms: body }
  }
  return (
    <Panel title={b('createAsset')}>
      <DraftForm draftOf={draftOf}>
        <div class="pair">
          <InputField
            label={b('assetName')}
            name="name"
            required
            autoCapitalize="none"
            placeholder="cny"
          />
          <Field label={t('tokenDecimals')}>
            <input name="decimals" type="number" min={0} max={18} defaultValue="2" required />
          </Field>
        </div>
        <SelectField label={b('whoSees')} name="amounts">
          <option value="hidden">{b('partiesSee')}</option>
          <option value="public">{b('allSee')}</option>
        </SelectField>
      </DraftForm>
    </Panel>
  )
}

function IssuePanel({ assets }: { readonly assets: readonly Asset[] }) {
  const words = useWords()
  const { b } = words
  if (assets.length === 0) return null
  const draftOf = (values: FormValues): Draft => {
    const body = moneyIn(words, values, assets)
    values.clear()
    return { kind: 'issue', path: 'issues', body, terms: body }
  }
  return (
    <Panel title={b('issueMoney')}>
      <DraftForm draftOf={draftOf}>
        <AssetField assets={assets} />
        <AmountField label={b('amount')} />
      </DraftForm>
    </Panel>
  )
}
