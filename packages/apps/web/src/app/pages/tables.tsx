import { Tables } from '@bcos-ts/sdk'
import { withRefusalAsCode } from '@bcos-ts/sdk/internal'
import { useState } from 'preact/hooks'
import { Button, TaskButton } from '../parts/buttons.tsx'
import { Form, type FormValues, InputField } from '../parts/form.tsx'
import { Field, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { PageLink } from '../parts/references.tsx'
import { CursorPager, ItemTable, useCursors } from '../parts/table.tsx'
import { outcomeOf, OutcomeText, useAction } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { OnlyForWriters } from '../state/rights.tsx'
import { linkTo } from '../state/route.ts'
import { listTables } from '../state/table-rows.ts'
import { useAnswer } from '../state/use-answer.ts'

export function TablesPage() {
  const t = useText()
  const [changes, setChanges] = useState(0)
  return (
    <>
      <PageTitle title={t('tables')} />
      <TableList key={changes} />
      <OpenPanel />
      <OnlyForWriters>
        <CreatePanel onCreated={() => setChanges((before) => before + 1)} />
      </OnlyForWriters>
    </>
  )
}

function TableList() {
  const t = useText()
  const { client } = useChain()
  const paging = useCursors()
  const after = paging.cursor ?? ''
  const answer = useAnswer(async () => ({ list: await listTables(client, after) }), [after])
  if (answer.value === undefined) return <Loading error={answer.error} />
  const { list } = answer.value
  if (list === undefined) return <p class="notice warning">{t('noTableList')}</p>
  return (
    <Panel>
      <ItemTable
        label={t('tables')}
        empty={t('noTables')}
        items={list.tables}
        keyOf={({ name }) => name}
        columns={[
          [t('tableName'), ({ name }) => <PageLink to={['table', name]} text={name} />],
          [t('keyField'), ({ keyField }) => <bdi>{keyField}</bdi>],
          [t('otherFields'), ({ valueFields }) => <bdi>{valueFields.join(', ')}</bdi>],
        ]}
      />
      <CursorPager label={t('tables')} paging={paging} next={list.next} />
    </Panel>
  )
}

function OpenPanel() {
  const t = useText()
  const { groupId } = useChain()
  return (
    <Panel title={t('openTable')}>
      <Form
        class="row"
        onSend={({ text }) => {
          location.hash = linkTo(groupId, 'table', text('name').trim())
        }}
      >
        <InputField label={t('tableName')} name="name" required spellcheck={false} />
        <Button text={t('open')} />
      </Form>
    </Panel>
  )
}

function CreatePanel({ onCreated }: { readonly onCreated: () => void }) {
  const t = useText()
  const { client } = useChain()
  const action = useAction()
  const create = (values: FormValues): void => {
    const text = (name: string): string => values.text(name).trim()
    const fields = text('fields')
      .split(/[,，、]/)
      .map((one) => one.trim())
    void action.run(async (account) => {
      const tables = new Tables(client, account)
      const result = await withRefusalAsCode(tables.create(text('name'), text('key'), fields))
      const outcome = outcomeOf(result, t('done'))
      if (outcome.isGood) onCreated()
      return outcome
    })
  }
  return (
    <Panel title={t('createTable')}>
      <Form class="row" onSend={create}>
        <InputField label={t('tableName')} name="name" required spellcheck={false} />
        <InputField label={t('keyField')} name="key" required spellcheck={false} />
        <Field label={t('otherFields')} hint={t('commas')}>
          <input name="fields" required autoComplete="off" spellcheck={false} />
        </Field>
        <TaskButton task={action} text={t('signAndSend')} />
      </Form>
      <OutcomeText action={action} />
    </Panel>
  )
}
