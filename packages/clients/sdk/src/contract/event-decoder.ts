/**
 * Decodes logs with the events of an ABI, and says why a log cannot be decoded.
 * @module
 */
import { bareHex, to0x, utf8 } from '@bcos-ts/common/internal'
import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import { type AbiItem, signatureOf } from '@bcos-ts/protocol/abi'
import {
  type LooseAbi,
  fitsAnyContract,
  itemsOf,
  type LogReading,
  readLog,
} from '@bcos-ts/protocol/internal/abi'
import type { ReceiptLog } from '../receipt.ts'
import type { ContractEvent } from './event-types.ts'
import { formsAt } from './native.ts'
import { UndecodedLogError } from './undecoded-log.ts'

export class EventDecoder {
  readonly events: readonly AbiItem[]
  readonly #byTopic = new Map<string, AbiItem[]>()

  constructor(abi: LooseAbi, suites: readonly CryptoSuite[]) {
    this.events = itemsOf(abi).filter(({ type }) => type === 'event')
    for (const item of this.events) {
      if (item.anonymous === true) continue
      for (const topic of topicsOf([signatureOf(item)], suites))
        this.#byTopic.set(topic, [...(this.#byTopic.get(topic) ?? []), item])
    }
  }

  read<TLog extends ReceiptLog>(
    log: TLog,
    block: number | undefined,
    position?: string,
  ): LogReading | UndecodedLogError<TLog> {
    const topic = log.topics[0] ? to0x(log.topics[0]) : 'none'
    const forms = this.#byTopic.get(topic)
    if (forms === undefined) return new UndecodedLogError(log, 'unknown', topic, position)
    const [reading, other] = readLog(formsAt(forms, block), log)
    if (reading !== undefined && other === undefined) return reading
    const fault = other === undefined ? 'misfit' : 'ambiguous'
    return new UndecodedLogError(log, fault, signatureOf(forms[0]!), position)
  }

  isAnonymous(log: ReceiptLog): boolean {
    const forms = this.events.filter(({ anonymous }) => anonymous === true)
    return log.topics.length === 0 || readLog(forms, log).length > 0
  }

  /**
   * The events in logs of any contracts, and the logs of `own` that cannot be decoded. With `isCareful`, an event of another contract is
   * left out if decoding it with this ABI could assign its values to the wrong parameters.
   */
  readAll(
    logs: readonly ReceiptLog[],
    own: Address,
    isCareful: boolean,
    block?: number,
  ): { readonly events: ContractEvent[]; readonly undecoded: UndecodedLogError[] } {
    const events: ContractEvent[] = []
    const undecoded: UndecodedLogError[] = []
    for (const log of logs) {
      // Programs in JavaScript may pass logs without an address.
      const isOwn = bareHex(log.address ?? own) === own
      const found = this.read(log, block)
      if (found instanceof UndecodedLogError) {
        if (isOwn) undecoded.push(found)
      } else if (isOwn) events.push(eventOf(found))
      else if (!isCareful || fitsAnyContract(found.item))
        events.push({ ...eventOf(found), emitter: log.address })
    }
    return { events, undecoded }
  }
}

export const eventOf = ({ item, args }: LogReading): ContractEvent => ({
  name: item.name ?? '',
  args,
})

export const hashesOf = (bytes: Uint8Array, suites: readonly CryptoSuite[]): string[] =>
  suites.map((suite) => to0x(suite.hash(bytes)))

export const topicsOf = (signatures: readonly string[], suites: readonly CryptoSuite[]): string[] =>
  signatures.flatMap((one) => hashesOf(utf8(one), suites))
