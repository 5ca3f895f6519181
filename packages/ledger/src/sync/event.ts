/** Each kind of event without the member that its driver adds, such as the time. `Omit` alone would merge the kinds. */
export type EventWithout<TEvent, TKey extends string> = TEvent extends unknown
  ? Omit<TEvent, TKey>
  : never
