import type { Holding, Movement, Statement } from '@bcos-ts/service/internal'
import { useState } from 'preact/hooks'
import { fetchService, type Query, readService, serviceUrl } from '../net/service.ts'
import { Waiting } from '../parts/business/cause.tsx'
import { AssetField, Choice, partyChoices, useChoices } from '../parts/business/fields.tsx'
import { Gaps } from '../parts/business/list.tsx'
import { Reference } from '../parts/business/money-panels.tsx'
import { assetText, invoiceText, todayText, useWords } from '../parts/business/words.ts'
import { Button } from '../parts/buttons.tsx'
import { Form, type FormValues, InputField } from '../parts/form.tsx'
import { Facts, PageTitle, Panel } from '../parts/layout.tsx'
import { TransactionLink } from '../parts/references.tsx'
import {
  remarksOf,
  statementCsv,
  type StatementWords,
  underWayTexts,
} from '../parts/statement-csv.ts'
import { Table, usePages } from '../parts/table.tsx'
import { groupedAmount, isPositive, sumOf } from '../state/amounts.ts'
import { useChain } from '../state/chain.ts'
import { download } from '../state/download.ts'
import { useLanguage, useText } from '../state/language.ts'
import { useSession } from '../state/session.ts'
import { translatorOf } from '../state/translator.ts'
import { useAnswer } from '../state/use-answer.ts'
import { STATEMENT_TEXTS } from '../texts/statement.ts'

const ROWS = 100
const TRANSLATORS = {
  en: translatorOf(STATEMENT_TEXTS, 'en'),
  zh: translatorOf(STATEMENT_TEXTS, 'zh'),
}

const useStatementText = () => TRANSLATORS[useLanguage()]
const useWording = (): StatementWords => ({
  t: useText(),
  s: useStatementText(),
  words: useWords(),
})
const isZero = (amount: string): boolean => !/[1-9]/.test(amount)
const clockTime = (time: string): string => time.slice(0, 19).replace('T', ' ')

const changeText = ({ change, amount }: Movement): string =>
  isZero(change) ? '' : `${change.startsWith('-') ? '−' : '+'}${groupedAmount(amount)}`

function queryOf({ text }: FormValues): Query {
  const [member, ...label] = text('account').split('/')
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions()
  return {
    member,
    account: label.join('/') || undefined,
    asset: text('asset'),
    since: text('since'),
    until: text('until'),
    timeZone,
  }
}

/** The balances and movements of one account in a period. */
export function StatementPage() {
  const [t, s, words, { role }] = [useText(), useStatementText(), useWords(), useSession()]
  const [parties, assets] = [useChoices('parties'), useChoices('assets')]
  const [query, setQuery] = useState<Query>()
  const accounts = parties.items
    ?.filter(({ isOwn }) => isOwn || role !== 'clerk')
    .toSorted((a, b) => Number(b.isOwn) - Number(a.isOwn))
  const today = todayText()
  return (
    <>
      <PageTitle title={t('statement')} />
      <Panel>
        <Form class="row" onSend={(values) => setQuery(queryOf(values))}>
          <Choice label={t('account')} name="account" choices={partyChoices(words, accounts)} />
          <AssetField assets={assets.items} />
          <InputField
            label={t('periodFrom')}
            name="since"
            type="date"
            required
            max={today}
            defaultValue={`${today.slice(0, 8)}01`}
          />
          <InputField
            label={t('periodTo')}
            name="until"
            type="date"
            required
            defaultValue={today}
          />
          <Button text={s('show')} class="main" />
        </Form>
        <Waiting error={parties.error ?? assets.error} isQuiet />
      </Panel>
      {query !== undefined && <Answer key={query} query={query} />}
    </>
  )
}

function Answer({ query }: { readonly query: Query }) {
  const [wording, { groupId }] = [useWording(), useChain()]
  const {
    s,
    words: { exactParty, language },
  } = wording
  const { value, error } = useAnswer(() => readService(groupId, 'statement', query), [])
  const [saving, setSaving] = useState<{ isBusy?: boolean; error?: unknown }>({})
  const save = async (format: string): Promise<void> => {
    setSaving({ isBusy: true })
    const response = await fetchService(serviceUrl(groupId, 'statement/file', { ...query, format }))
    const name = response.headers.get('Content-Disposition')?.split("''")[1] ?? 'statement'
    download(await response.blob(), decodeURIComponent(name))
    setSaving({})
  }
  const saveTranslated = (statement: Statement): void => {
    const { asset, start, end } = statement
    const name = [wording.t('statement'), asset.name, start.slice(0, 10), end.slice(0, 10)]
    const text = statementCsv(wording, statement)
    download(new Blob([text], { type: 'text/csv' }), `${name.join('_')}.csv`)
  }
  const button = (format: string, text: string) => (
    <Button
      text={text}
      disabled={saving.isBusy === true}
      onClick={() => save(format).catch((cause: unknown) => setSaving({ error: cause }))}
    />
  )
  const title = s('heading', {
    account: exactParty([query['member'], query['account']].filter(Boolean).join('/')),
    asset: assetText(String(query['asset'])),
    since: String(query['since']),
    until: value?.end.slice(0, 10) ?? String(query['until']),
  })
  return (
    <Panel
      title={title}
      actions={
        <span class="list">
          {language === 'en' ? (
            button('csv', s('csv'))
          ) : (
            <Button
              text={s('csv')}
              disabled={value === undefined}
              onClick={() => saveTranslated(value!)}
            />
          )}
          {button('camt053', s('camt'))}
        </span>
      }
    >
      <Waiting error={saving.error ?? error} isQuiet={value !== undefined} />
      <Gaps {...value} />
      {value !== undefined && <Sums {...value} />}
      {value !== undefined && <Movements {...value} />}
      {value !== undefined && (
        <p class="note">
          {s('accountId')} <bdi class="code long">{value.accountId}</bdi>
        </p>
      )}
    </Panel>
  )
}

function Labels({ movement }: { readonly movement: Movement }) {
  const words = useWords()
  return (
    <>
      <Reference payment={movement} />
      {movement.invoice && <p class="note long">{invoiceText(words, movement.invoice)}</p>}
    </>
  )
}

function MovementKind({ movement }: { readonly movement: Movement }) {
  const wording = useWording()
  const { kind, change, amount } = movement
  const texts = [
    wording.s(`kind_${kind}`),
    isZero(change) && groupedAmount(amount),
    ...remarksOf(wording, movement),
  ]
  return <>{texts.filter(Boolean).join(' · ')}</>
}

function UnderWay(statement: Statement) {
  return (
    <>
      {underWayTexts(useWording(), statement).map((text, at) => (
        <p key={at} class="notice">
          {text}
        </p>
      ))}
    </>
  )
}

/** Leaves out each movement that locks money for a repayment, if the statement has that repayment too. The lock then adds no information. */
function withoutSpentLocks(movements: readonly Movement[]): readonly Movement[] {
  const spent = new Set(
    movements.filter(({ kind }) => kind === 'repayment').map((one) => one.offer),
  )
  return movements.filter(({ kind, offer }) => kind !== 'lock' || !spent.has(offer))
}

function Sums({ movements, asset }: Statement) {
  const [s, { money }] = [useStatementText(), useWords()]
  const changes = movements.map(({ change }) => change)
  const sum = (amounts: readonly string[]): string =>
    money({ amount: groupedAmount(sumOf(amounts), asset.decimals), asset: asset.name })
  const spent = changes.filter((one) => one.startsWith('-')).map((one) => one.slice(1))
  return (
    <Facts
      facts={[
        [s('moneyIn'), sum(changes.filter(isPositive))],
        [s('moneyOut'), sum(spent)],
      ]}
    />
  )
}

function Movements(statement: Statement) {
  const { start, end, opening, closing, timeZone } = statement
  const movements = withoutSpentLocks(statement.movements)
  const [t, s, { b, exactParty }] = [useText(), useStatementText(), useWords()]
  const { shown, pager } = usePages(t('statement'), movements, ROWS)
  const balanceRow = (key: 'opening' | 'closing', time: string, { balance, locked }: Holding) => ({
    key,
    cells: [
      clockTime(time),
      <strong>{s(key)}</strong>,
      '',
      '',
      isZero(locked) ? '' : s('locked', { amount: groupedAmount(locked) }),
      <strong>{groupedAmount(balance)}</strong>,
    ],
  })
  const rowOf = (one: Movement) => ({
    key: one.id,
    cells: [
      one.transaction === undefined ? (
        clockTime(one.time)
      ) : (
        <TransactionLink hash={one.transaction}>{clockTime(one.time)}</TransactionLink>
      ),
      <MovementKind movement={one} />,
      <bdi>{exactParty(one.realParty ?? one.party?.name)}</bdi>,
      <Labels movement={one} />,
      changeText(one),
      groupedAmount(one.balance),
    ],
  })
  return (
    <>
      <Table
        label={t('statement')}
        columns={[
          { title: t('time') },
          { title: s('kind') },
          { title: s('party') },
          { title: b('reference') },
          { title: b('amount'), kind: 'number' },
          { title: s('balance'), kind: 'number' },
        ]}
        rows={[
          balanceRow('opening', start, opening),
          ...shown.map(rowOf),
          balanceRow('closing', end, closing),
        ]}
      />
      {pager}
      <UnderWay {...statement} />
      <p class="note">{s('notes', { zone: timeZone })}</p>
    </>
  )
}
