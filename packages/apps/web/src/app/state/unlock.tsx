/**
 * The key that reads hidden amounts on all pages of this tab, until the logout.
 * @module
 */
import type { ChainIndex, IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { type Client, everyItem } from '@bcos-ts/sdk'
import { withHiddenAmounts } from '@bcos-ts/sdk/audit'
import { type ComponentChildren, createContext } from 'preact'
import { useContext, useEffect, useMemo, useState } from 'preact/hooks'
import { type KeyFile, readHidden } from '../hidden/read-hidden.ts'
import { readAllPages, readService } from '../net/service.ts'
import { useChain } from './chain.ts'
import { orNothing } from './or-nothing.ts'
import { useHasRight } from './service.ts'
import { useSession } from './session.ts'
import { useReader } from './signer.tsx'

/** What decrypts hidden amounts: a key file, or the service, which reads with the keys of the organisation. */
type Key = 'service' | KeyFile

interface Unlock {
  readonly key: Key | undefined
  readonly setKey: (key: Key | undefined) => void
}

/** The key in the session storage that marks a tab which reads hidden amounts through the service, so that a reload does not lock it. */
const MARK = 'bcos-ts:unlocked'
const REMEMBERED_MAX = 10_000
const REQUESTS_AT_ONCE = 4

const UnlockContext = createContext<Unlock>({ key: undefined, setKey: () => {} })

/** Uses the session storage, and gives `undefined` if the browser forbids it. */
const withMark = <T,>(use: (storage: Storage) => T) => orNothing(() => use(sessionStorage))

export function UnlockProvider({ children }: { readonly children: ComponentChildren }) {
  const { user, role } = useSession()
  // A clerk starts unlocked, because the first page of a clerk shows hidden amounts anyway.
  const [key, setKey] = useState<Key | undefined>(() =>
    role === 'clerk' || withMark((one) => one.getItem(MARK)) === user ? 'service' : undefined,
  )
  useEffect(() => {
    if (key === 'service') withMark((one) => one.setItem(MARK, user))
    return () => withMark((one) => one.removeItem(MARK))
  }, [key])
  const unlock = useMemo(() => ({ key, setKey }), [key])
  return <UnlockContext.Provider value={unlock}>{children}</UnlockContext.Provider>
}

export function useUnlock(): Unlock {
  const { key, setKey } = useContext(UnlockContext)
  const hasService = useHasRight('read')
  return { key: key === 'service' && !hasService ? undefined : key, setKey }
}

/** Whether the pages show the names and the content of documents through the service. */
export function useShowsDocuments(): boolean {
  const [hasService, { key }] = [useHasRight('read'), useUnlock()]
  return hasService && key !== undefined
}

type Amounts = Map<string, bigint | undefined>
type Read = (items: readonly IndexedTransfer[], amounts: Amounts) => Promise<void>

/** The payments of the index, with the hidden amounts that the key reads. It changes with the key. */
export function useTransfers(): ChainIndex['transfers'] {
  const { client, suite } = useChain()
  const [{ key }, account] = [useUnlock(), useReader()]
  return useMemo(() => {
    if (key === undefined) return client.index.transfers
    const read: Read = async (items, amounts) => {
      if (key === 'service') return readByService(client, items, amounts)
      const listed = items.map(({ asset = '', encryptedAmount = '' }) => ({
        asset,
        encryptedAmount,
      }))
      const job = { ...key, suite: suite.name, question: { listed } }
      const found = (await readHidden({ client, account }, job)).amounts ?? []
      for (const [at, one] of listed.entries()) amounts.set(one.encryptedAmount, found[at])
    }
    return decrypting(client, read)
  }, [client, key])
}

/** A query of transfers that decrypts hidden amounts. It remembers the amounts, because lists are read again with each block. */
function decrypting(client: Client, read: Read): ChainIndex['transfers'] {
  let remembered: Amounts = new Map()
  return async (filter) => {
    const page = await client.index.transfers(filter)
    if (remembered.size > REMEMBERED_MAX) remembered = new Map()
    const amounts = remembered
    const missing = page.items.filter(
      ({ encryptedAmount }) => encryptedAmount !== undefined && !amounts.has(encryptedAmount),
    )
    if (missing.length > 0) await read(missing, amounts)
    return withHiddenAmounts(
      async () => page,
      (listed) => listed.map(({ encryptedAmount }) => amounts.get(encryptedAmount)),
    )(filter)
  }
}

async function readByService(
  client: Client,
  items: readonly IndexedTransfer[],
  amounts: Amounts,
): Promise<void> {
  const waiting = [...new Map(items.map((one) => [one.transactionHash, one.blockNumber]))]
  const work = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const [transaction, block] = next
      const units = await unitsIn(client.groupId, transaction)
      const filter = { transaction, fromBlock: block, toBlock: block }
      // The service lists a transaction's payments of money in the same order as the index, so the two lists are matched by position.
      for await (const { standard, encryptedAmount } of everyItem(client.index.transfers, filter)) {
        if (standard !== 'hidden' && standard !== 'erc20') continue
        const found = units.shift()
        if (encryptedAmount !== undefined)
          amounts.set(encryptedAmount, found === undefined ? undefined : BigInt(found))
      }
    }
  }
  await Promise.all(Array.from({ length: REQUESTS_AT_ONCE }, work))
}

async function unitsIn(groupId: number, transaction: string): Promise<(string | undefined)[]> {
  const read = (cursor?: string) => readService(groupId, 'payments', { transaction, cursor })
  return (await readAllPages(read)).items.map(({ smallestUnits }) => smallestUnits)
}
