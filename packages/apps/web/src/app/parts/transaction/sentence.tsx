/**
 * What a transaction has done, in one sentence. It needs neither the service nor a key.
 * @module
 */
import { bareHex, to0x } from '@bcos-ts/common/internal'
import { outcomeOf } from '@bcos-ts/protocol/internal'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import type { TransactionReceipt } from '@bcos-ts/sdk'
import type { ComponentChildren } from 'preact'
import { useRef } from 'preact/hooks'
import { HIDDEN_ADDRESS } from '../../hidden/read-hidden.ts'
import { isUnknownMethod } from '../../net/node-errors.ts'
import { isHeartbeat, useChain } from '../../state/chain.ts'
import { useContract } from '../../state/contracts.ts'
import { decodeCall } from '../../state/decoding.ts'
import { type TextName, type Translate, useText } from '../../state/language.ts'
import { ownersOf } from '../../state/names.ts'
import { linkTo } from '../../state/route.ts'
import { NO_ADDRESS } from '../../state/transaction.ts'
import { useTransfers } from '../../state/unlock.tsx'
import { useAnswer, useRepeatedAnswer } from '../../state/use-answer.ts'
import { Amount, cut, TokenLink } from '../chain-lists.tsx'
import { filled } from '../filled.ts'
import { Loading } from '../layout.tsx'
import { AddressLink, shortText } from '../references.tsx'

const TRANSFERS_MAX = 25
const INDEX_MS = 1000
/** The names under which the service publishes the contracts of receivables, each with its function that reads a claim. */
export const REGISTERS: ReadonlyMap<unknown, string> = new Map([
  ['Receivables', 'claims(uint256)'],
  ['InvoiceBook', 'claimOf(uint256)'],
])
export const DOCUMENTS = `0x${DOCUMENTS_ADDRESS}`

/** The calls of native contracts that have a sentence of their own. */
const NATIVE_CALLS: ReadonlyMap<string, TextName> = new Map([
  [`${DOCUMENTS} send`, 'txSentDocument'],
  [`${DOCUMENTS} acknowledge`, 'txGotDocument'],
  [`${DOCUMENTS} erase`, 'txErasedDocument'],
  [`${HIDDEN_ADDRESS} openAccount`, 'txOpened'],
  [`${HIDDEN_ADDRESS} collect`, 'txCollected'],
  [`${HIDDEN_ADDRESS} collectPayments`, 'txCollected'],
  [`${HIDDEN_ADDRESS} offer`, 'txOffered'],
  [`${HIDDEN_ADDRESS} release`, 'txReleased'],
])

/** The payments of a transaction, without fees. `undefined` while they are loaded. */
export function useTransfersOf(receipt: TransactionReceipt): {
  readonly transfers: readonly IndexedTransfer[] | undefined
  readonly error: unknown
} {
  const query = useTransfers()
  const { transactionHash: transaction, blockNumber: block } = receipt
  const last = useRef<{ query: unknown; items: readonly IndexedTransfer[] }>(undefined)
  const load = async (): Promise<readonly IndexedTransfer[]> => {
    if (last.current?.query === query) return last.current.items
    const filter = { transaction, fromBlock: block, toBlock: block, limit: TRANSFERS_MAX }
    const { items, indexedBlock } = await query({ ...filter, order: 'oldest' }).catch(
      (error: unknown) =>
        isUnknownMethod(error) ? { items: [], indexedBlock: block } : Promise.reject(error),
    )
    // The index can be behind the block, and is then asked again.
    if (indexedBlock >= block) last.current = { query, items }
    return items
  }
  const { value, error } = useRepeatedAnswer(load, [query], INDEX_MS)
  return { transfers: value, error }
}

export function SentenceOfHash({ hash }: { readonly hash: string }) {
  const { client } = useChain()
  const { value: receipt, error } = useAnswer(() => client.getTransactionReceipt(hash), [hash])
  if (receipt === undefined) return error === undefined ? <>…</> : <Loading error={error} />
  return <LoadedSentence key={receipt.transactionHash} receipt={receipt} />
}

function LoadedSentence({ receipt }: { readonly receipt: TransactionReceipt }) {
  const { transfers, error } = useTransfersOf(receipt)
  if (transfers === undefined && error === undefined) return <>…</>
  return <TransactionSentence receipt={receipt} transfers={transfers ?? []} />
}

export function TransactionSentence(props: {
  readonly receipt: TransactionReceipt
  readonly transfers: readonly IndexedTransfer[]
}) {
  const t = useText()
  const { receipt } = props
  const isBook = useContract(receipt.to)?.name === 'InvoiceBook'
  // A token that is created for the invoice book is left out: the book takes it from the register only to reserve its number.
  const transfers = props.transfers.filter(
    ({ from, to, tokenId }) =>
      !isBook || tokenId === null || from !== NO_ADDRESS || to !== receipt.to,
  )
  const hasMoved = transfers.length > 0 && receipt.contractAddress === NO_ADDRESS
  return (
    <span class="summed-up">
      {hasMoved ? (
        ofTransfers(transfers, receipt.from, t, isBook)
      ) : (
        <CallSentence receipt={receipt} />
      )}
    </span>
  )
}

function ofTransfers(
  transfers: readonly IndexedTransfer[],
  signer: string,
  t: Translate,
  isBook: boolean,
): ComponentChildren {
  // A settlement of hidden money has the price as one transfer, and the goods as the other.
  const [first, second] = transfers.toSorted(
    (a, b) => Number(b.tokenId !== null) - Number(a.tokenId !== null),
  )
  if (first === undefined) return null
  const pair = second && nameOfPair(first, second, isBook && second.from === signer)
  const more = transfers.length - (pair === undefined ? 1 : 2)
  const sentence = filled(t, pair ?? nameOfTransfer(first, signer), {
    who: <PartyLink address={signer} />,
    from: <PartyLink address={first.from} />,
    to: <PartyLink address={first.to} />,
    what: <Moved transfer={first} />,
    price: second && <Moved transfer={second} />,
  })
  const n = transfers.length < TRANSFERS_MAX ? String(more) : `${more}+`
  return [
    sentence,
    pair !== 'txRepaid' && <Signer key="signer" {...{ signer, first }} />,
    more > 0 && ` ${t('txMore', { n })}`,
  ]
}

/** Names the signer of a transaction if it is not the payer of the first transfer. A token can report any payer. */
function Signer({ signer, first }: { readonly signer: string; readonly first: IndexedTransfer }) {
  const t = useText()
  if ([signer, NO_ADDRESS].includes(first.from)) return null
  return <> {filled(t, 'txSignedBy', { who: <PartyLink address={signer} /> })}</>
}

/** The name of the sentence for two transfers that form a sale or a repayment; `undefined` unless the second transfer pays for the first. */
function nameOfPair(
  goods: IndexedTransfer,
  price: IndexedTransfer,
  mayRepay: boolean,
): TextName | undefined {
  if (price.to !== goods.from || [goods.to, NO_ADDRESS].includes(goods.from)) return undefined
  if (goods.to === NO_ADDRESS) return mayRepay ? 'txRepaid' : undefined
  return price.from === goods.to ? 'txSold' : undefined
}

function nameOfTransfer({ from, to, tokenId }: IndexedTransfer, signer: string): TextName {
  if (from === NO_ADDRESS && to === signer) return tokenId === null ? 'txIssued' : 'txCreated'
  if (from === NO_ADDRESS) return 'txIssuedTo'
  if (to === NO_ADDRESS) return 'txWithdrew'
  return tokenId === null ? 'txPaid' : 'txPassed'
}

/** A link to a party in a sentence. The account of an organisation is shown without digits, and its main account without a label. */
function PartyLink({ address }: { readonly address: string }) {
  const [chain, contract] = [useChain(), useContract(address)]
  const { organisation = '', label = '' } = ownersOf(chain).get(address) ?? {}
  if (organisation === '' || contract !== undefined) return <AddressLink address={address} />
  return (
    <a href={linkTo(chain.groupId, 'address', address)} title={address}>
      <bdi>{label === '' || label === 'main' ? organisation : `${organisation} · ${label}`}</bdi>
    </a>
  )
}

function Moved({ transfer }: { readonly transfer: IndexedTransfer }) {
  const t = useText()
  const { token, tokenId, asset, amount, standard, isAmountHidden } = transfer
  const isReceivable = REGISTERS.has(useContract(token)?.name)
  if (isReceivable && tokenId !== null) return <ReceivableLink register={token} id={tokenId} />
  const link = <TokenLink address={token} id={tokenId} asset={asset} />
  if (isAmountHidden === true) return <>{filled(t, 'txHiddenAmount', { asset: link })}</>
  if (standard === 'erc721') return link
  return (
    <>
      <strong>
        <Amount {...{ token, amount, asset }} />
      </strong>{' '}
      {link}
    </>
  )
}

/** A link to a receivable. Anybody can publish a contract under the name of the register, so the end of the register's address follows. */
function ReceivableLink({ register, id }: { readonly register: string; readonly id: string }) {
  const t = useText()
  return (
    <span class="named">
      <a href={linkTo(useChain().groupId, 'token', register)} title={register}>
        {t('receivableNumber', { n: shortText(id) })}
      </a>
      <small class="code"> …{register.slice(-4)}</small>
    </span>
  )
}

function CallSentence({ receipt }: { readonly receipt: TransactionReceipt }) {
  const t = useText()
  const chain = useChain()
  const { from, to, input, contractAddress } = receipt
  const contract = useContract(to)
  const call = decodeCall(contract?.abi, input, chain.suite)
  const method = call?.item.name ?? to0x(input.subarray(0, 4))
  const isGood = outcomeOf(bareHex(to), receipt) === 'success'
  const name = (): TextName => {
    if (to === NO_ADDRESS) return isGood ? 'txDeployed' : 'txNotDeployed'
    if (!isGood) return 'txFailed'
    if (isHeartbeat(chain, from, to)) return 'txHeartbeat'
    if (REGISTERS.has(contract?.name) && method === 'confirm') return 'txConfirmed'
    return NATIVE_CALLS.get(`${to} ${method}`) ?? (input.length === 0 ? 'txSent' : 'txCalled')
  }
  // The calls of hidden assets name the asset first, and an offer names its receiver third.
  const [first = '', , third = ''] = call?.values.map(String) ?? []
  return (
    <>
      {filled(t, name(), {
        who: <PartyLink address={from} />,
        contract: <PartyLink address={to === NO_ADDRESS ? contractAddress : to} />,
        method: <bdi class="code">{cut(method)}</bdi>,
        asset: <bdi>{cut(first)}</bdi>,
        to: <PartyLink address={third} />,
        what: <ReceivableLink register={to} id={first} />,
      })}
    </>
  )
}
