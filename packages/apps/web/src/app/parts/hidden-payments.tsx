import { equalBytes, isBcosError } from '@bcos-ts/common'
import { csvHead, csvLine, csvText, csvValue } from '@bcos-ts/common/internal'
import type { HiddenBacking, HiddenEvent } from '@bcos-ts/privacy/internal'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { Client, TransactionReceipt } from '@bcos-ts/sdk'
import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import {
  HIDDEN_ADDRESS,
  type HiddenAnswer,
  type HiddenQuestion,
  type KeyFile,
  readHidden,
} from '../hidden/read-hidden.ts'
import { useChain } from '../state/chain.ts'
import { download } from '../state/download.ts'
import { useText } from '../state/language.ts'
import { useReader } from '../state/signer.tsx'
import { useUnlock } from '../state/unlock.tsx'
import { Button } from './buttons.tsx'
import { Amount } from './chain-lists.tsx'
import { Form, type FormValues, InputField } from './form.tsx'
import { Badge, Field, Loading, Panel } from './layout.tsx'
import { FilePasswordField } from './password-fields.tsx'
import { AddressLink, BlockLink, PageLink } from './references.tsx'
import { ItemTable, usePages } from './table.tsx'

const PAGE = 100

type Listed = Omit<HiddenEvent, 'isMovement'> & { readonly isMovement?: boolean }

/** The name of an asset with unusual characters escaped, because anybody can create an asset whose name looks like another one. */
const shownName = (asset: string): string =>
  asset.replaceAll(
    /[^!-~\u4000-\u9FFF ]|^ | $/gu,
    (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`,
  )

/** The detail text of a hidden record. An offer's amount stands here, because the column of amounts has only money that has changed its owner. */
const detailOf = ({ isMovement, offer, amount, detail = '' }: Listed): string =>
  isMovement === false && offer !== undefined ? `${amount ?? '?'} → ${detail}` : detail

export function HiddenAmount(props: {
  readonly asset: string
  readonly units: bigint | undefined
}) {
  const { asset, units } = props
  if (units === undefined) return <>?</>
  return <Amount token={HIDDEN_ADDRESS} asset={asset} amount={String(units)} />
}

/** Shows the detail of a hidden record as the export has it, but with the decimals of the asset. */
function Detail({ record }: { readonly record: Listed }) {
  const { isMovement, offer, asset, amount, detail } = record
  if (isMovement !== false || offer === undefined || amount === undefined)
    return <>{detailOf(record)}</>
  return (
    <>
      <HiddenAmount asset={asset} units={amount} /> → {detail}
    </>
  )
}

/** The panel of a transaction's hidden payments. It is absent if the transaction has failed or has none. */
export function HiddenPaymentsOf({ receipt }: { readonly receipt: TransactionReceipt }) {
  const t = useText()
  const { suite } = useChain()
  const { blockNumber, status, to } = receipt
  const logs = receipt.logs.filter(({ address }) => address === HIDDEN_ADDRESS)
  // Hidden payments of version 1 have no log, so the input of a direct call is read too.
  const input =
    to === HIDDEN_ADDRESS &&
    equalBytes(receipt.input.subarray(0, 4), selectorOf(HiddenSignature.transfer, suite))
      ? receipt.input
      : undefined
  if (status !== 0 || (logs.length === 0 && input === undefined)) return null
  const question = { blockNumber, input, logs }
  return (
    <Panel title={t('hiddenPayments')} actions={<PageLink to="hidden" text={t('hiddenAll')} />}>
      <HiddenReader questionOf={() => question} question={question} />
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
          <InputField label={t('hiddenAsset')} name="asset" required spellcheck={false} />
          <InputField label={t('hiddenFrom')} name="from" type="number" min={0} />
          <InputField label={t('hiddenTo')} name="to" type="number" min={0} />
        </div>
      </HiddenReader>
    </Panel>
  )
}

/** Asks a worker to decrypt hidden payments. A key that has read the answer then unlocks all pages. */
function useHiddenAnswer() {
  const t = useText()
  const { client, suite } = useChain()
  const [account, { setKey }] = [useReader(), useUnlock()]
  const [state, setState] = useState<{ reads?: number; answer?: HiddenAnswer; error?: unknown }>({})
  const closed = useMemo(() => new AbortController(), [])
  useEffect(() => () => closed.abort(), [])
  const ask = async (file: KeyFile, question: HiddenQuestion): Promise<void> => {
    let reads = 0
    const onCall = (): void => setState({ reads: ++reads })
    setState({ reads })
    try {
      const job = { ...file, suite: suite.name, question }
      const answer = await readHidden({ client, account }, job, { signal: closed.signal, onCall })
      setState({ answer })
      if (answer.isWrongKey === false) setKey(file)
    } catch (error) {
      setState({ error: isBcosError(error, 'SDK_CALL_FAILED') ? t('hiddenNotOn') : error })
    }
  }
  return { ...state, ask, clear: () => setState({}) }
}

/** A form that reads hidden payments with a key file. If a key file is loaded already, it answers `question` without the user. */
function HiddenReader(props: {
  readonly questionOf: (values: FormValues) => HiddenQuestion
  readonly question?: HiddenQuestion
  readonly children?: ComponentChildren
}) {
  const t = useText()
  const { reads, answer, error, ask, clear } = useHiddenAnswer()
  const { key } = useUnlock()
  const loaded = key === 'service' ? undefined : key
  useEffect(() => {
    if (loaded === undefined) clear()
    else if (props.question !== undefined && answer === undefined) void ask(loaded, props.question)
  }, [loaded])
  const read = async (values: FormValues): Promise<void> => {
    const chosen = await values.bytes('key')
    const file = chosen === undefined ? loaded : { key: chosen, password: values.text('password') }
    if (file !== undefined) await ask(file, props.questionOf(values))
  }
  return (
    <>
      <p>{t('hiddenText')}</p>
      <Form class="stack" onSend={read}>
        {props.children}
        <div class="row">
          <Field label={t('hiddenKey')}>
            <input name="key" type="file" required={loaded === undefined} />
          </Field>
          <FilePasswordField />
          <Button text={t('hiddenRead')} class="main" disabled={reads !== undefined} />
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
        {answer?.backings?.map(([asset, backing]) => (
          <Backing key={asset} asset={asset} backing={backing} />
        ))}
      </div>
      {answer !== undefined && <Records records={answer.records} />}
    </>
  )
}

/** Shows which tokens back a hidden asset, and whether they cover it. */
export function Backing({
  asset,
  backing,
}: {
  readonly asset?: string
  readonly backing: HiddenBacking | undefined
}) {
  const t = useText()
  const name = asset !== undefined && `${shownName(asset)}: `
  if (backing === undefined)
    return (
      <p class="notice warning">
        {name}
        {t('backedNot')}
      </p>
    )
  const { isCovered, reserve, owed = 0n, token, unit, restrictions = [] } = backing
  return (
    <p class={`notice ${isCovered && restrictions.length === 0 ? 'good' : 'bad'}`}>
      {name}
      {restrictions.length > 0 && `${t('backedLocked')} `}
      {reserve !== undefined && !isCovered && `${t('backedShort')} `}
      {reserve === undefined ? t('backedUnknown') : t('backed', { reserve, owed })}{' '}
      <span class="code long">{token}</span>
      <br />
      {t('backedUnit', { unit })}
    </p>
  )
}

export function Records({
  records,
  hasNumbers = false,
}: {
  readonly records: readonly Listed[]
  readonly hasNumbers?: boolean
}) {
  const t = useText()
  const { client } = useChain()
  const { shown, pager } = usePages(t('hiddenPayments'), records, PAGE)
  const [error, setError] = useState<unknown>()
  return (
    <>
      <ItemTable
        label={t('hiddenPayments')}
        items={shown}
        columns={[
          [t('recordField'), (one) => hasNumbers && one.index],
          [t('block'), (one) => <BlockLink number={one.blockNumber} />],
          [t('hiddenKind'), (one) => <Badge>{t(`${one.kind}Record`)}</Badge>],
          [
            t('amount'),
            (one) =>
              one.isMovement !== false && <HiddenAmount asset={one.asset} units={one.amount} />,
            'number',
          ],
          [t('hiddenAsset'), (one) => <bdi>{shownName(one.asset)}</bdi>, 'minor'],
          [t('from'), (one) => BigInt(one.from) > 0n && <AddressLink address={one.from} />],
          [t('to'), (one) => BigInt(one.to) > 0n && <AddressLink address={one.to} />],
          [
            t('details'),
            (one) =>
              (one.detail !== undefined || BigInt(one.memo) > 0n) && (
                <bdi class="code long">
                  <Detail record={one} /> {BigInt(one.memo) > 0n && one.memo}
                </bdi>
              ),
            'minor',
          ],
        ]}
      />
      {records.some(({ amount }) => amount === undefined) && (
        <p class="note">{t('hiddenUnread')}</p>
      )}
      {pager}
      {records.length > 0 && (
        <Button text={t('exportCsv')} onClick={() => saveCsv(client, records).catch(setError)} />
      )}
      <Loading error={error} isQuiet />
    </>
  )
}

async function saveCsv(client: Client, records: readonly Listed[]): Promise<void> {
  const lines = [
    csvHead(['block', 'time', 'kind', 'asset', 'from', 'to', 'amount', 'memo', 'detail']),
  ]
  for (let first = 0; first < records.length; first += PAGE) {
    const page = records.slice(first, first + PAGE).map(async (one) => {
      const { blockNumber, kind, asset, from, to, amount, memo } = one
      const { timestamp } = await client.getBlockHeaderByNumber(blockNumber)
      const time = new Date(Number(timestamp)).toISOString()
      return csvLine([
        String(blockNumber),
        time,
        kind,
        shownName(asset),
        from,
        to,
        one.isMovement === false ? '' : csvValue(String(amount ?? '')),
        csvText(memo),
        detailOf(one),
      ])
    })
    lines.push(...(await Promise.all(page)))
  }
  download(new Blob(lines, { type: 'text/csv' }), 'hidden-payments.csv')
}
