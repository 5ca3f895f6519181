import type { IndexedEvent } from '../ports/chain-index.ts'

/** The arguments of an event of the index, by name. One without a name of its own has its position. */
export function argumentsOf({
  arguments: all,
}: IndexedEvent): readonly (readonly [name: string, value: unknown])[] {
  const names = new Set<string>()
  return (all ?? []).map(({ name, value }, at) => {
    const isOwn = /^\D/.test(name) && !names.has(name)
    names.add(name)
    return [isOwn ? name : String(at), value]
  })
}
