import { hasReason, isBcosError } from '@bcos-ts/common/internal'
import { argumentsOf } from '@bcos-ts/protocol/internal/abi'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type {
  ChainPosition,
  ContractRegistration,
  IndexedEvent,
  IndexedRowChange,
  IndexedTransaction,
  IndexedTransfer,
  TokenBalance,
  TransferFilter,
} from '@bcos-ts/protocol/internal/ports'
import type { Client } from '../client/client.ts'
import { everyItem } from '../client/index-queries.ts'
import { formatAmount } from '../contract/amounts.ts'
import { type TokenDetails, tokenDetails } from '../contract/token.ts'
import { InvalidQuestionError } from './errors.ts'
import { hasLimits, type Question, transferFilter } from './question.ts'

/** The most tokens whose amounts one question compares. */
const TOKENS_MAX = 500

const COIN: TokenDetails = { name: '', symbol: 'coin', decimals: 18 }
/** The token details of the native contracts that keep money, which do not answer as tokens do. */
const NATIVE: ReadonlyMap<string, TokenDetails> = new Map([
  [`0x${BALANCES_ADDRESS}`, COIN],
  [`0x${HIDDEN_ASSET_ADDRESS}`, { name: '', symbol: '', decimals: 0 }],
])

/** What an audit knows about a token. */
export interface AuditedToken extends TokenDetails {
  /** Set if the token is frozen, or its functions exceed the limits of a call. Then only the smallest units of an amount are known. */
  readonly hasUnknownDecimals?: true
}

/**
 * Whether a call has failed because of the token itself. Other errors, such as an outage of the node, may be temporary and say nothing
 * about the token.
 */
const isUnreadable = (error: unknown): boolean =>
  isBcosError(error, 'SDK_CALL_FAILED') || hasReason(error, 'callCancelled')

const amountText = (amount: string, decimals: number | undefined): string =>
  decimals === undefined ? 'unknown' : formatAmount(amount, decimals)

/** Who an account belongs to. */
export interface Owner {
  /** The name of the organisation; empty when it is not known. */
  readonly organisation: string
  readonly label: string
  /** Set if the organisation lets this key write, but has not labelled it. Such a key does not act in the name of the organisation. */
  readonly isUnnamed?: boolean
}

/** A line of a report, by column. */
export type ReportRow = Readonly<Record<string, string>>

/** Turns the items of an index into lines for people, with names and with amounts in whole tokens. */
export class Audit {
  readonly #client: Client
  readonly #ownerOf: (address: string) => Owner | undefined
  readonly #hiddenDecimalsOf: (asset: string) => Promise<number | undefined>
  readonly #tokens = new Map<string, Promise<AuditedToken>>()
  readonly #names = new Map<string, Promise<string>>()

  /** Without `hiddenDecimalsOf`, the amounts of hidden assets count smallest units. */
  constructor(
    client: Client,
    ownerOf: (address: string) => Owner | undefined = () => undefined,
    hiddenDecimalsOf: (asset: string) => Promise<number | undefined> = async () => 0,
  ) {
    this.#hiddenDecimalsOf = hiddenDecimalsOf
    this.#client = client
    this.#ownerOf = ownerOf
  }

  /** What a token says about itself, asked once. */
  token(address: string): Promise<AuditedToken> {
    const native = NATIVE.get(address)
    if (native !== undefined) return Promise.resolve(native)
    return cached(this.#tokens, address, () =>
      tokenDetails(this.#client, address).catch((error: unknown) => {
        // One token whose functions never end must not stop an audit of all.
        if (!isUnreadable(error)) throw error
        return { name: '', symbol: '', decimals: 0, hasUnknownDecimals: true }
      }),
    )
  }

  /** The filter for payments. Its limits count whole tokens, so it asks each token for its decimals. */
  async transferFilter(question: Question): Promise<TransferFilter> {
    const contract = question.contract?.trim() || undefined
    const tokens = []
    if (hasLimits(question)) {
      for await (const { address } of everyItem(this.#client.index.tokens, { token: contract })) {
        if (tokens.push(address) <= TOKENS_MAX) continue
        throw new InvalidQuestionError(
          'contract',
          `must name the token: the group has more than ${TOKENS_MAX}`,
        )
      }
    }
    const decimals = tokens.map(async (token) => {
      const known = await this.token(token)
      return [token, known.hasUnknownDecimals ? undefined : known.decimals] as const
    })
    return transferFilter(question, new Map(await Promise.all(decimals)))
  }

  readonly transfer = async (one: IndexedTransfer): Promise<ReportRow> => ({
    ...timeOf(one),
    ...this.#account('from', one.from),
    ...this.#account('to', one.to),
    ...(await this.#amount(one)),
    ...this.#signed(one),
    log_index: String(one.logIndex),
    ...(one.asset !== undefined && {
      symbol: one.asset,
      amount: amountText(one.amount, await this.#hiddenDecimalsOf(one.asset)),
    }),
    ...(one.isAmountHidden === true && { amount: 'hidden', smallest_units: '' }),
    ...(one.isFee === true && { standard: 'fee' }),
  })

  readonly event = async (one: IndexedEvent): Promise<ReportRow> => ({
    ...timeOf(one),
    ...(await this.#contract(one.contract)),
    event: one.event ?? '',
    ...this.#signed(one),
    log_index: String(one.logIndex),
    arguments: one.arguments === null ? '' : JSON.stringify(Object.fromEntries(argumentsOf(one))),
    topics: one.topics.join(' '),
    data: one.data,
    undone_writes: one.hasUndoneWrites === true ? 'true' : '',
  })

  readonly transaction = async (one: IndexedTransaction): Promise<ReportRow> => ({
    ...timeOf(one),
    ...(await this.#contract(one.contract)),
    method: one.isCreation ? '(creation)' : (one.method ?? one.selector ?? ''),
    outcome: one.outcome,
    ...this.#signed(one),
    value: formatAmount(one.value ?? '0', COIN.decimals),
    undone_writes: one.hasUndoneWrites === true ? 'true' : '',
  })

  readonly balance = async (one: TokenBalance): Promise<ReportRow> => ({
    ...this.#account('holder', one.holder),
    ...(await this.#amount(one)),
  })

  readonly registration = async (one: ContractRegistration): Promise<ReportRow> => ({
    ...timeOf(one),
    address: one.address,
    name: one.name,
    by_deployer: String(one.isByDeployer),
    has_source: String(one.hasSource),
    ...this.#signed(one),
  })

  readonly rowChange = async (one: IndexedRowChange): Promise<ReportRow> => ({
    ...timeOf(one),
    table: one.table,
    key: one.key,
    row: String(one.row),
    before: one.before === null ? '' : JSON.stringify(one.before),
    after: one.after === null ? '' : JSON.stringify(one.after),
  })

  #account(column: string, address: string): ReportRow {
    const { organisation = '', label = '', isUnnamed } = this.#ownerOf(address) ?? {}
    return {
      [column]: address,
      [`${column}_organisation`]: organisation,
      [`${column}_name`]: label === '' && isUnnamed === true ? '(unnamed key)' : label,
    }
  }

  #signed({ sender, transactionHash }: ChainPosition): ReportRow {
    return { ...this.#account('sender', sender), transaction: transactionHash }
  }

  async #amount({
    token,
    standard,
    tokenId,
    amount,
  }: TokenBalance | IndexedTransfer): Promise<ReportRow> {
    const { symbol, decimals, hasUnknownDecimals } = await this.token(token)
    return {
      amount: amountText(amount, hasUnknownDecimals ? undefined : decimals),
      symbol,
      token,
      standard,
      token_id: tokenId ?? '',
      smallest_units: amount,
    }
  }

  async #contract(address: string): Promise<ReportRow> {
    const name = await cached(this.#names, address, async () => {
      const { registration } = await this.#client.index.address({ address })
      return registration?.name ?? ''
    })
    return { contract: address, contract_name: name }
  }
}

function timeOf({
  time,
  blockNumber,
}: {
  readonly time: number
  readonly blockNumber: number
}): ReportRow {
  return { time: new Date(time).toJSON() ?? String(time), block: String(blockNumber) }
}

/** The cached value of a key, which is loaded on first use. A failure is not kept. */
function cached<T>(
  cache: Map<string, Promise<T>>,
  key: string,
  load: () => Promise<T>,
): Promise<T> {
  let value = cache.get(key)
  if (value === undefined) {
    value = load()
    cache.set(key, value)
    value.catch(() => cache.delete(key))
  }
  return value
}
