/** What the reading process says to the one that watches it. */
export type FromReader =
  | { readonly type: 'progress'; readonly seed: number; readonly memoryBytes: number }
  | {
      readonly type: 'problem'
      readonly seed: number
      readonly parser: string
      readonly reason: string
      /** Its beginning, as hex. */
      readonly input: string
    }
