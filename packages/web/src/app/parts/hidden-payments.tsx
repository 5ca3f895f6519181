import { isBcosError, utf8 } from '@bcos-ts/common'
import type { HiddenAssetReader, HiddenRecord } from '@bcos-ts/privacy'
import { type Client, NativeContract, type TransactionReceipt } from '@bcos-ts/sdk'
import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import {
  HIDDEN_ADDRESS,
  type HiddenAnswer,
  type HiddenQuestion,
  readHidden,
} from '../hidden/read-hidden.ts'
import { useChain } from '../state/chain.ts'
import { csvHead, csvLine } from '../state/csv.ts'
import { download } from '../state/download.ts'
import { useFormats, useText } from '../state/language.ts'
import { linkTo } from '../state/route.ts'
import { useReader } from '../state/signer.tsx'
import { Form, type FormValues } from './form.tsx'
import { Badge, Field, Loading, Panel } from './layout.tsx'
import { AddressLink, BlockLink } from './references.tsx'
import { Pager, Table } from './table.tsx'

const PAGE = 100
const TRANSFER_INPUT_MIN = 600

/** For a successful transaction with hidden payments. Nothing for any other. */
export function HiddenPaymentsOf({ receipt }: { readonly receipt: TransactionReceipt }) {
  const t = useText()
  const { groupId } = useChain()
  const { blockNumber, status, to } = receipt
  const logs = receipt.logs.filter(({ address }) => address === HIDDEN_ADDRESS)
  // Payments of version 1 have no log.
  const input =
    to === HIDDEN_ADDRESS && receipt.input.length >= TRANSFER_INPUT_MIN ? receipt.input : undefined
  if (status !== 0 || (logs.length === 0 && input === undefined)) return null
  return (
    <Panel
      title={t('hiddenPayments')}
      actions={<a href={linkTo(groupId, 'hidden')}>{t('hiddenAll')}</a>}
    >
      <HiddenReader questionOf={() => ({ blockNumber, input, logs })} />
    </Panel>
  )
}

const assetQuestionOf = ({ text }: FormValues): HiddenQuestion => ({
  asset: text('asset').trim(),
  fromBlock: Number(text('from')),
  toBlock: text('to') === '' ? Infinity : Number(text('to')),
})

/** All payments of an asset. */
export function HiddenAssetPanel() {
  const t = useText()
  return (
    <Panel title={t('hiddenAll')}>
      <HiddenReader questionOf={assetQuestionOf}>
        <div class="row">
          <Field label={t('hiddenAsset')}>
            <input name="asset" required autoComplete="off" spellcheck={false} />
          </Field>
          <Field label={t('hiddenFrom')}>
            <input name="from" type="number" min={0} />
          </Field>
          <Field label={t('hiddenTo')}>
            <input name="to" type="number" min={0} />
          </Field>
        </div>
      </HiddenReader>
    </Panel>
  )
}

function HiddenReader(props: {
  readonly questionOf: (values: FormValues) => HiddenQuestion
  readonly children?: ComponentChildren
}) {
  const t = useText()
  const { client, suite } = useChain()
  const account = useReader()
  const [state, setState] = useState<{ reads?: number; answer?: HiddenAnswer; error?: unknown }>({})
  const closed = useMemo(() => new AbortController(), [])
  useEffect(() => () => closed.abort(), [])
  const read = async (values: FormValues): Promise<void> => {
    const native = new NativeContract({ client, account }, HIDDEN_ADDRESS.slice(2))
    let reads = 0
    const contract: HiddenAssetReader = {
      read: (call) => {
        setState({ reads: ++reads })
        return native.read(call)
      },
    }
    setState({ reads })
    try {
      const key = (await values.file('key')) ?? utf8('')
      const job = {
        key,
        password: values.text('password'),
        suite: suite.name,
        question: props.questionOf(values),
      }
      setState({ answer: await readHidden(contract, job, closed.signal) })
    } catch (error) {
      setState({ error: isBcosError(error, 'SDK_CALL_FAILED') ? t('hiddenNotOn') : error })
    }
  }
  const { reads, answer, error } = state
  return (
    <>
      <p>{t('hiddenText')}</p>
      <Form class="stack" onSend={read}>
        {props.children}
        <div class="row">
          <Field label={t('hiddenKey')}>
            <input name="key" type="file" required />
          </Field>
          <Field label={t('keyFilePassword')} hint={t('ifEncrypted')}>
            <input name="password" type="password" autoComplete="off" />
          </Field>
          <button type="submit" class="main" disabled={reads !== undefined}>
            {t('hiddenRead')}
          </button>
        </div>
      </Form>
      {reads !== undefined && <p class="empty">{t('hiddenReading', { n: reads })}</p>}
      <Loading error={error} isQuiet />
      <div role="status">
        {answer?.isWrongKey === true && <p class="notice bad">{t('hiddenWrongKey')}</p>}
        {answer?.since !== undefined && (
          <p class="notice warning">{t('hiddenSince', { n: answer.since })}</p>
        )}
        {answer?.isOfBlock === true && <p class="notice warning">{t('hiddenOfBlock')}</p>}
      </div>
      {answer !== undefined && <Records records={answer.records} />}
    </>
  )
}

function Records({ records }: { readonly records: readonly HiddenRecord[] }) {
  const t = useText()
  const { client } = useChain()
  const { number } = useFormats()
  const [first, setFirst] = useState(0)
  const [error, setError] = useState<unknown>()
  return (
    <>
      <Table
        label={t('hiddenPayments')}
        columns={[
          { title: t('block') },
          { title: t('hiddenKind') },
          { title: t('hiddenAmount'), kind: 'number' },
          { title: t('hiddenAsset'), kind: 'minor' },
          { title: t('from') },
          { title: t('to') },
          { title: t('hiddenMemo'), kind: 'minor' },
        ]}
        rows={records
          .slice(first, first + PAGE)
          .map(({ blockNumber, kind, asset, from, to, amount, memo }, key) => ({
            key,
            cells: [
              <BlockLink key="block" number={blockNumber} />,
              <Badge key="kind">{t(`${kind}Record`)}</Badge>,
              amount === undefined ? '?' : number(amount),
              <bdi key="asset">{asset}</bdi>,
              kind !== 'issue' && <AddressLink key="from" address={from} />,
              kind !== 'withdrawal' && <AddressLink key="to" address={to} />,
              BigInt(memo) > 0n && (
                <span key="memo" class="code long">
                  {memo}
                </span>
              ),
            ],
          }))}
      />
      <Pager
        label={t('hiddenPayments')}
        hasPrevious={first > 0}
        hasNext={first + PAGE < records.length}
        onMove={(step) => setFirst(first + step * PAGE)}
        text={t('range', {
          from: first + 1,
          to: Math.min(first + PAGE, records.length),
          all: records.length,
        })}
      />
      {records.length > 0 && (
        <button type="button" onClick={() => void saveCsv(client, records).catch(setError)}>
          {t('exportCsv')}
        </button>
      )}
      <Loading error={error} isQuiet />
    </>
  )
}

async function saveCsv(client: Client, records: readonly HiddenRecord[]): Promise<void> {
  const lines = [csvHead(['block', 'time', 'kind', 'asset', 'from', 'to', 'amount', 'memo'])]
  for (let first = 0; first < records.length; first += PAGE) {
    const page = records
      .slice(first, first + PAGE)
      .map(async ({ blockNumber, kind, asset, from, to, amount, memo }) => {
        const { timestamp } = await client.getBlockHeaderByNumber(blockNumber)
        const time = new Date(Number(timestamp)).toISOString()
        return csvLine([
          String(blockNumber),
          time,
          kind,
          asset,
          from,
          to,
          String(amount ?? ''),
          memo,
        ])
      })
    lines.push(...(await Promise.all(page)))
  }
  download(new Blob(lines, { type: 'text/csv' }), 'hidden-payments.csv')
}
