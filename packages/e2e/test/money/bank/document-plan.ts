/**
 * The steps with documents. Node N belongs to `memberN`.
 * @module
 */
import { Prng } from '@bcos-ts/testing/simulator'

/** `which` chooses among the documents so far, counted from the latest. */
export type DocumentAction = { readonly kind: 'document'; readonly node: number } & (
  | {
      readonly action: 'send'
      readonly to: number
      readonly bytes: number
      /** The beginning of the content. Without it, each document has its own. */
      readonly text?: string
      readonly isBrief: boolean
      /** `offline`: the node of the recipient is stopped. With the other two, no node gives the regulator the content. */
      readonly trouble: 'none' | 'offline' | 'withhold' | 'garble'
      /** `erase`: the sender erases during that trouble, and with `offline` the regulator is the one that is stopped. `starve`: it sends hashes without content first, and does not answer the regulator. */
      readonly trick?: 'erase' | 'starve' | undefined
    }
  | { readonly action: 'erase' | 'damage' | 'intrude' | 'regulate'; readonly which: number }
)

type NodeStep = { kind: 'node'; action: 'backup' | 'restore' | 'join' | 'standby'; node: number }

export function documentActions(seed: number): readonly (DocumentAction | NodeStep)[] {
  const random = new Prng(seed + 1)
  const kind = 'document'
  const send = (trouble: 'none' | 'offline' | 'withhold' | 'garble'): DocumentAction => ({
    kind,
    action: 'send',
    node: random.below(3),
    to: random.below(3),
    bytes: random.pick([0, 90, 90, 262_144, 300_000]),
    isBrief: random.chance(0.25),
    trouble,
  })
  const node = random.below(3)
  const others = (['erase', 'erase', 'damage', 'intrude', 'intrude', 'regulate'] as const).map(
    (action): DocumentAction => ({ kind, action, node: random.below(4), which: random.below(3) }),
  )
  const tricks = new Prng(seed + 2)
  const sends = (['none', 'offline', 'withhold', 'garble'] as const).map((trouble) => {
    const trick = trouble === 'none' ? 'starve' : tricks.chance(0.5) ? 'erase' : undefined
    return Object.assign(send(trouble), { trick } as const)
  })
  return [
    { ...send('none'), node },
    { kind: 'node', action: 'backup', node },
    ...random.shuffled([...sends, ...others]),
    { kind: 'node', action: 'restore', node },
    { kind: 'node', action: 'join', node: random.below(3) },
    { kind: 'node', action: 'standby', node: 0 },
  ]
}
