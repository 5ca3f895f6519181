/**
 * Chooses the next request of an alert, so that a message that is refused does not hold back the others.
 * @module
 */
import type { Alert } from './alert-file.ts'
import { chatBatch, isState } from './chat.ts'
import type { Delivery, Message } from './webhook.ts'

export class Outbox {
  readonly #alert: Pick<Alert, 'format' | 'language' | 'waiting'>
  /** The planned requests. Each stays here unchanged until it is accepted or refused, so that a robot can recognise its repetition. */
  #planned: Delivery[] = []
  /** The messages that the receiver has refused in every form. They still wait, but the others pass them. */
  readonly #setAside = new Set<Message>()

  constructor(alert: Pick<Alert, 'format' | 'language' | 'waiting'>) {
    this.#alert = alert
  }

  get setAsideCount(): number {
    return this.#setAside.size
  }

  /** The waiting messages that are not set aside. */
  get dueCount(): number {
    return this.#alert.waiting.length - this.#setAside.size
  }

  next(): Delivery | undefined {
    const { format, language, waiting } = this.#alert
    if (format === 'json') {
      const first = waiting.find((one) => !this.#setAside.has(one))
      return first && { messages: [first], content: first, instead: [] }
    }
    const plannedState = this.#planned.find(({ messages }) => messages.some(isState))
    if (plannedState !== undefined) return plannedState
    const due = waiting.filter((one) => !this.#setAside.has(one))
    if (due.some(isState) || (due.length > 0 && this.#planned.length === 0))
      this.#planned.unshift(chatBatch(due, language))
    return this.#planned[0]
  }

  accepted(delivery: Delivery): void {
    this.#planned = this.#planned.filter((one) => one !== delivery)
    const { waiting } = this.#alert
    for (const message of delivery.messages) waiting.splice(waiting.indexOf(message), 1)
  }

  refused(delivery: Delivery): void {
    const { messages, instead } = delivery
    this.#planned = this.#planned.flatMap((one) => (one === delivery ? instead : [one]))
    if (instead.length === 0) for (const message of messages) this.#setAside.add(message)
  }

  /** Gives the messages that are set aside another attempt, with their own texts. */
  takeBack(): void {
    this.#setAside.clear()
  }
}
