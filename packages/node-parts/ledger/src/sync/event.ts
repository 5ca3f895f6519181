/** Omits a field from each variant of an event union, such as the time that the driver adds. `Omit` alone would merge the variants. */
export type EventWithout<TEvent, TKey extends string> = TEvent extends unknown
  ? Omit<TEvent, TKey>
  : never
