/** The independent choices of a node, and the pairs that are refused. */

export const DIMENSIONS = {
  suite: ['standard', 'national'],
  storage: ['LevelDB', 'MySQL', 'PostgreSQL', 'MongoDB', 'own storage'],
  encryption: ['plain', 'encrypted'],
  consensus: ['PBFT', 'rPBFT', 'Raft', 'own engine'],
  threads: ['one thread', 'lanes', 'own thread'],
  snapshots: ['no snapshots', 'snapshots'],
} as const

export type Choice = (typeof DIMENSIONS)[keyof typeof DIMENSIONS][number]
/** One choice of each dimension. */
export type Setup = readonly Choice[]

export const COMMANDS = [
  'backup',
  'verify',
  'export',
  'restore',
  'archive',
  'encrypt',
  'difference',
  'doctor',
  'why-stuck',
  'query-server',
] as const
export type Command = (typeof COMMANDS)[number]

/** Parts of the messages. */
export const REASONS = {
  server: 'the data of the group are in a database server',
  unsigned: 'have no signatures',
  embedded: 'no group of this node keeps its data in MySQL, PostgreSQL or MongoDB',
  progress: 'does not report its progress',
} as const
export type Reason = keyof typeof REASONS

type Refusal = readonly [
  choices: readonly Choice[],
  others: readonly (Choice | Command)[],
  reason: Reason,
]

const REFUSALS: readonly Refusal[] = [
  [['MySQL', 'PostgreSQL', 'MongoDB'], ['encrypted', 'encrypt'], 'server'],
  [['Raft'], ['snapshots'], 'unsigned'],
  [['LevelDB', 'own storage', 'encrypted'], ['query-server'], 'embedded'],
  [['Raft', 'own engine'], ['why-stuck'], 'progress'],
]

const has = (list: readonly string[], one: string): boolean => list.includes(one)

/** Why a pair is refused; `undefined` when it works. */
export function refusalOf(a: Choice, b: Choice | Command): Reason | undefined {
  return REFUSALS.find(
    ([first, second]) => (has(first, a) && has(second, b)) || (has(first, b) && has(second, a)),
  )?.[2]
}

const GROUPS: readonly (readonly Choice[])[] = Object.values(DIMENSIONS)
export const CHOICES: readonly Choice[] = GROUPS.flat()

const isPair = (a: Choice, b: Choice): boolean =>
  !GROUPS.some((group) => group.includes(a) && group.includes(b))

const pairsOf = (setup: Setup): (readonly [Choice, Choice])[] =>
  setup.flatMap((a, index) => setup.slice(index + 1).map((b) => [a, b] as const))

export const REFUSED_PAIRS: readonly (readonly [Choice, Choice])[] = pairsOf(CHOICES).filter(
  ([a, b]) => refusalOf(a, b) !== undefined,
)

/** The first choice of each dimension, except for these. */
export const setupWith = (...choices: readonly Choice[]): Setup =>
  GROUPS.map((group) => choices.find((one) => group.includes(one)) ?? group[0]!)

/** The refusal of a command on a node. */
export const refusalOn = (setup: Setup, command: Command): Reason | undefined =>
  setup.map((choice) => refusalOf(choice, command)).find((reason) => reason !== undefined)

/** The working pairs that a node shows: of two choices, and of a choice and a command. */
function shownBy(setup: Setup): string[] {
  const commands = COMMANDS.filter((command) => refusalOn(setup, command) === undefined)
  return [
    ...pairsOf(setup),
    ...setup.flatMap((choice) => commands.map((command) => [choice, command])),
  ].map(String)
}

/** Few nodes that together show every working pair. Throws for a pair that no node can show. */
export function coveringSetups(): readonly Setup[] {
  const all = GROUPS.reduce<Setup[]>(
    (setups, group) => setups.flatMap((setup) => group.map((choice) => [...setup, choice])),
    [[]],
  )
  const candidates = all.filter((setup) =>
    pairsOf(setup).every(([a, b]) => refusalOf(a, b) === undefined),
  )
  const wanted = [
    ...pairsOf(CHOICES).filter(([a, b]) => isPair(a, b)),
    ...CHOICES.flatMap((choice) => COMMANDS.map((command) => [choice, command] as const)),
  ]
  const missing = new Set(wanted.filter(([a, b]) => refusalOf(a, b) === undefined).map(String))
  const gain = (setup: Setup): number => shownBy(setup).filter((pair) => missing.has(pair)).length
  const setups: Setup[] = []
  while (missing.size > 0) {
    const best = candidates.reduce((a, b) => (gain(b) > gain(a) ? b : a))
    if (gain(best) === 0) throw new Error(`no node can show ${[...missing].join('; ')}`)
    for (const pair of shownBy(best)) missing.delete(pair)
    setups.push(best)
  }
  return setups
}

/** The first two cells of each row in the page's table of refusals. */
export const REFUSED_ROWS: readonly string[] = REFUSALS.map(([choices, others]) => {
  const names = others.map((one) => (has(COMMANDS, one) ? `\`${one}\`` : one))
  return `| ${choices.join(', ')} | ${names.join(', ')} |`
})
