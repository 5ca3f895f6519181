/**
 * Clerks who pay one list of debts with `pay --list`. The books of the service check that each debt is paid once.
 * @module
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { cancelLatest, interruptedAfter, runCommand } from '@bcos-ts/fixtures/service/run-command'
import {
  type Api,
  commands,
  digestOf,
  LOCAL_ACTOR,
  type MemberContext,
  ServiceClient,
} from '@bcos-ts/service/internal'
import type { NetworkInit } from './network.ts'
import type { ServiceAction } from './plan.ts'
import { until } from './time.ts'

type Row = Api['pay'][0]

interface Command extends Partial<Pick<MemberContext, 'client' | 'waitSeconds' | 'isJson'>> {
  /** It ends the name of the file, and begins its serial numbers. Rows with references have no serial numbers. */
  readonly prefix?: string
  readonly batch?: string
  readonly continued?: string | undefined
  readonly rows?: readonly Row[]
}

const offeredListIn = (text: string): string | undefined => /--continue (\w+)/.exec(text)?.[1]

export class ListCommands {
  readonly #init: NetworkInit
  readonly #client: ServiceClient
  readonly #rows: readonly Row[]
  readonly #batch: string
  /** That of the service. */
  readonly #clock: MemberContext['clock']

  constructor(
    init: NetworkInit,
    client: ServiceClient,
    rows: readonly Row[],
    clock: MemberContext['clock'] = init.time,
  ) {
    this.#clock = clock
    this.#init = init
    this.#client = client
    this.#rows = rows
    this.#batch = `list${rows[0]?.amount}`
  }

  /** The rival runs while rows of the list still wait. */
  async payBeside(rival: Exclude<ServiceAction['rival'], 'urgent' | undefined>): Promise<void> {
    let last: Command = {}
    await this.#interrupt(rival === 'renamed' ? 0 : 1, {}, async () => {
      if (rival === 'former') return this.#payRowsSingly()
      if (rival === 'renamed') return this.#run({ batch: `${this.#batch}b` })
      const { text } = await this.#run({ prefix: 'B' })
      last = { prefix: 'B', continued: offeredListIn(text) }
      return this.#run(last)
    })
    await this.#finish(last)
  }

  /** A clerk cancels a list, and another one pays its last row in a list of its own. The first clerk then removes that row, and later adds it again. */
  async payBesideUrgentRow(): Promise<void> {
    const rows = this.#invoices('A')
    await this.#interrupt(1, { rows }, () => cancelLatest(this.#client, rows[0]!.group))
    await this.#finish({ prefix: 'B', batch: `${this.#batch}b`, rows: rows.slice(-1) })
    await this.#run({ rows })
    await this.#run({ rows: rows.filter((_, at) => at !== 1) })
    await this.#finish({ rows: rows.slice(0, -1) })
    const continued = offeredListIn((await this.#run({ rows: rows.slice(0, 1) })).text)
    await this.#run({ rows, continued })
  }

  /** Two invoices have the amount of a paid one, which their file lacks. Neither may be paid, or be called paid. */
  async continueWithOtherInvoices(): Promise<void> {
    const paid = this.#invoices('A')
    await this.#finish({ rows: paid })
    const rows = [this.#invoices('B')[0]!, this.#invoices('C')[0]!, ...paid.slice(1)]
    for (const prefix of ['A', 'B']) {
      const continued = offeredListIn((await this.#run({ prefix, rows })).text)
      const { exitCode, text } = await this.#run({ prefix, rows, continued })
      if (exitCode !== 2)
        this.#init.report('once', 'a list takes the payment of another invoice for a row', text)
    }
  }

  /** Under an approval rule, the clerk requests the list twice. `decide` gets the ids of both batches, and the key of the first one's row. */
  async payBesideDeclinedDuplicate(
    decide: (original: string, duplicate: string, key: string) => Promise<void>,
  ): Promise<void> {
    const rows = this.#invoices('A')
    const request = async (
      batch = this.#batch,
    ): Promise<{ batch: string; items: { key: string }[] }> =>
      JSON.parse(/^\{.*/m.exec((await this.#run({ rows, batch, isJson: true })).text)?.[0] ?? '')
    const original = await request()
    const stopped = await this.#run({ rows, batch: `${this.#batch}b` })
    const duplicate = await request(/--batch (\S+)/.exec(stopped.text)?.[1])
    await decide(original.batch, duplicate.batch, original.items[0]!.key)
    const { text } = await this.#run({ rows, batch: '' })
    if (!text.includes('0 paid, 1 paid before'))
      this.#init.report('once', 'a declined duplicate hides the payment of a list', text)
  }

  /** Each row is within the limit of the approval rule, and their sum is not. The clerk then cancels the list. */
  async splitPayment(): Promise<void> {
    const { group } = this.#rows[0]!
    const rows = this.#invoices('S').flatMap((row) => [row, row])
    await this.#run({ rows, prefix: 'S', batch: `${this.#batch}s` })
    const [batch] = (await this.#client.call('listBatches', { group })).items
    if (batch?.state !== 'awaitingApproval')
      this.#init.report(
        'approval',
        'a list above the limit needs no second person',
        JSON.stringify(batch),
      )
    await cancelLatest(this.#client, group)
  }

  /** Adds two rows to an interrupted list. The balance covers them only as long as the begun rows are held back. */
  async resumeWithTooMuch(hold: (isHeld: boolean) => void): Promise<void> {
    const row = this.#rows[0]!
    const { items } = await this.#client.call('listBalances', {
      group: row.group,
      asset: row.asset,
    })
    const half = { ...row, amount: String(Math.floor(Number(items[0]?.amount) / 2)) }
    hold(true)
    await this.#run({ waitSeconds: 0 })
    const client = new ServiceClient(this.#client.gateway, LOCAL_ACTOR)
    client.call = (name, ...rest) =>
      this.#client.call(name, ...rest).finally(() => name === 'checkList' && hold(false))
    const { text } = await this.#run({ client, rows: [...this.#rows, half, half] })
    if (text.includes('suffices'))
      this.#init.report('once', 'a resumed list calls too low a balance sufficient', text)
    hold(false)
    await this.#finish({})
  }

  #interrupt(count: number, command: Command, meanwhile: () => Promise<unknown>): Promise<unknown> {
    return interruptedAfter(count, `${this.#batch}A`, () => this.#run(command), meanwhile)
  }

  #invoices(series: string): readonly Row[] {
    return this.#rows.map((row) => ({ ...row, reference: `invoice ${series}${row.amount}` }))
  }

  #finish(command: Command): Promise<void> {
    return until(
      this.#init.time,
      'a list is paid',
      async () => (await this.#run(command)).exitCode === 0,
    )
  }

  #run({ prefix = 'A', batch = this.#batch, continued, rows = this.#rows, ...context }: Command) {
    const { folder, time } = this.#init
    const file = join(folder, `${this.#batch}${prefix}.csv`)
    const lines = rows.map(({ to, amount, reference }, at) =>
      [reference ?? `${prefix}${at}${this.#batch}`, to, amount].join(),
    )
    const first = rows[0]?.reference === undefined ? 'Payment ID' : 'reference'
    writeFileSync(file, [`${first},to,amount`, ...lines].join('\n'))
    const options = { file, asset: rows[0]?.asset, batch, continued, isAgreed: true }
    const parts = { client: this.#client, folder, clock: this.#clock, timers: time, ...context }
    return runCommand((opened) => commands.payList(opened, options), parts)
  }

  /** Orders each row as a single payment, under the key that it would have without its serial number. */
  async #payRowsSingly(): Promise<void> {
    for (const row of this.#rows) {
      const { decimals } = await this.#client.call('getAsset', {
        group: row.group,
        asset: row.asset,
      })
      const units = row.amount + '0'.repeat(decimals)
      const key = `list-${digestOf([this.#batch, row.to, units, row.asset, '', undefined])}-1`
      await this.#client.call('pay', row, { key }).catch(() => {})
    }
  }
}
