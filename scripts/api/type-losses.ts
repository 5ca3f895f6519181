/**
 * Compares the types of a release with those of today, member by member. Names of types do not matter. The compiler's own
 * assignability cannot do this: it refuses two copies of a class with private members, and allows lost optional members.
 * @module
 */
import ts from 'typescript'

/** The files that programs import, by the name of the entry. */
export interface Entries {
  readonly program: ts.Program
  readonly files: ReadonlyMap<string, string>
}

/** Whether a program gets a value from a package, or makes it. */
type Use = 'reads' | 'writes'
type Pair<T> = readonly [before: T, now: T]

const { TypeFlags, SymbolFlags } = ts
const PRIMITIVES = Object.entries({
  string: TypeFlags.StringLike,
  number: TypeFlags.NumberLike,
  bigint: TypeFlags.BigIntLike,
  boolean: TypeFlags.BooleanLike,
  undefined: TypeFlags.VoidLike,
  null: TypeFlags.Null,
})
const UNCHECKED = TypeFlags.Any | TypeFlags.Never | TypeFlags.InstantiableNonPrimitive
/** Generic types can expand without end. */
const DEPTH_MAX = 12
const TRIAL_DEPTH = 2

/** One line for each thing that a program of `before` could do, and cannot do `now`. */
export function typeLosses(before: Entries, now: Entries): readonly string[] {
  const comparison = new Comparison([before.program, now.program])
  for (const entry of before.files.keys()) {
    if (now.files.has(entry))
      comparison.exports(entry, [exportsOf(before, entry), exportsOf(now, entry)])
    else comparison.losses.add(`${entry}: is gone`)
  }
  return comparison.finish()
}

/** What an entry exports, by name. */
export function exportsOf({ program, files }: Entries, entry: string): Map<string, ts.Symbol> {
  const checker = program.getTypeChecker()
  const module = checker.getSymbolAtLocation(program.getSourceFile(files.get(entry)!)!)
  return new Map(
    (module === undefined ? [] : checker.getExportsOfModule(module)).map((one) => [
      one.name,
      one.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one,
    ]),
  )
}

interface Place {
  readonly path: string
  readonly use: Use
  readonly depth: number
  /** Whether a program has had to spell out this type: that of a parameter of its own function, unless an alias names it. */
  readonly isSpelledOut?: boolean
}

const inside = ({ path, use, depth }: Place, step: string, isInput = false): Place => ({
  path: path + step,
  use: isInput === (use === 'reads') ? 'writes' : 'reads',
  depth: depth + 1,
})

class Comparison {
  readonly losses = new Set<string>()
  readonly #programs: Pair<ts.Program>
  readonly #checkers: Pair<ts.TypeChecker>
  readonly #seen = { reads: new Map<ts.Type, Set<ts.Type>>(), writes: new Map() }
  /** Breadth first, so that a loss has its shortest path. */
  readonly #queue: (readonly [Pair<ts.Type>, Place])[] = []

  constructor(programs: Pair<ts.Program>) {
    this.#programs = programs
    this.#checkers = [programs[0].getTypeChecker(), programs[1].getTypeChecker()]
  }

  exports(entry: string, [before, now]: Pair<ReadonlyMap<string, ts.Symbol>>): void {
    for (const [name, old] of before) {
      const [path, found] = [`${entry} ${name}`, now.get(name)]
      const meaning = [SymbolFlags.Value, SymbolFlags.Type].filter((one) => old.flags & one)
      if (found === undefined || meaning.some((one) => !(found.flags & one))) {
        this.losses.add(`${path}: is gone`)
        continue
      }
      if (old.flags & SymbolFlags.Value)
        this.#add(this.#typesOf([old, found]), { path, use: 'reads', depth: 0 })
      if (!(old.flags & SymbolFlags.Type)) continue
      const types = this.#both([old, found], (checker, one) => checker.getDeclaredTypeOfSymbol(one))
      for (const use of ['reads', 'writes'] as const) this.#add(types, { path, use, depth: 0 })
    }
  }

  finish(): readonly string[] {
    // Grows while it is read.
    for (const [types, place] of this.#queue) this.#compare(types, place)
    return [...this.losses].toSorted()
  }

  #both<T, R>(pair: Pair<T>, read: (checker: ts.TypeChecker, one: T) => R): Pair<R> {
    return [read(this.#checkers[0], pair[0]), read(this.#checkers[1], pair[1])]
  }

  #typesOf(symbols: Pair<ts.Symbol>): Pair<ts.Type> {
    return this.#both(symbols, (checker, one) => checker.getTypeOfSymbol(one))
  }

  #add(types: Pair<ts.Type>, place: Place): void {
    if (place.depth <= DEPTH_MAX) this.#queue.push([types, place])
  }

  #lose({ path }: Place, what: string): void {
    this.losses.add(`${path}: ${what}`)
  }

  /** Reports a value that the receiving side does not take. */
  #refuse(place: Place, value: string): void {
    this.#lose(place, place.use === 'reads' ? `can be ${value}` : `refuses ${value}`)
  }

  #compare(types: Pair<ts.Type>, place: Place): void {
    // No record holds the types of other packages, so they read as `any`. The bytes of @noble/hashes are a narrower type.
    if (isBinary(types[0]) && isAny(types[1]))
      this.#lose(place, 'has a type that cannot be compared')
    if (types.some(({ flags }) => flags & UNCHECKED)) return
    const [before, now] = [partsOf(types[0]), partsOf(types[1])]
    const [given, taken] = place.use === 'reads' ? [now, before] : [before, now]
    if (taken.some(({ flags }) => flags & (UNCHECKED | TypeFlags.Void | TypeFlags.Unknown))) return
    // An answer may have further codes and kinds, but a program may still write each one.
    const mayGrow = place.use === 'reads' && place.isSpelledOut !== true
    const kinds = new Set(taken.map(kindOf))
    for (const one of given.filter(({ flags }) => !(flags & UNCHECKED))) {
      if (mayGrow ? kinds.has(kindOf(one)) : taken.some((other) => covers(other, one))) continue
      this.#refuse(place, one.isLiteral() ? JSON.stringify(one.value) : kindOf(one))
    }
    this.#unions([before.filter(isObject), now.filter(isObject)], place)
  }

  /** Matches the objects among the members of two unions. */
  #unions([before, now]: Pair<readonly ts.Type[]>, place: Place): void {
    for (const old of before)
      this.#best(this.#byLikeness(old, now), place, (comparison, match, here) =>
        comparison.#objects([old, match], here),
      )
    for (const found of place.isSpelledOut === true ? now : [])
      this.#best(before, place, (comparison, match, here) =>
        comparison.#objects([match, found], here),
      )
  }

  /** Compares with the member of a union, or the overload, that loses least in a short trial. */
  #best<T>(
    candidates: readonly T[],
    place: Place,
    compare: (comparison: Comparison, candidate: T, place: Place) => void,
  ): void {
    let [best, fewest] = [candidates[0], Infinity]
    for (const candidate of candidates.length > 1 ? candidates : []) {
      const trial = new Comparison(this.#programs)
      compare(trial, candidate, { ...place, depth: Math.max(place.depth, DEPTH_MAX - TRIAL_DEPTH) })
      const count = trial.finish().length
      if (count < fewest) [best, fewest] = [candidate, count]
      if (count === 0) break
    }
    if (best !== undefined) compare(this, best, place)
  }

  /** First those with the same names and constant members. */
  #byLikeness(old: ts.Type, candidates: readonly ts.Type[]): readonly ts.Type[] {
    if (candidates.length < 2) return candidates
    const marks = new Set(marksOf(this.#checkers[0], old))
    const score = (one: ts.Type): number =>
      marksOf(this.#checkers[1], one).reduce((sum, mark) => sum + (marks.has(mark) ? 1 : -1), 0)
    const scores = new Map(candidates.map((one) => [one, score(one)]))
    return candidates.toSorted((a, b) => scores.get(b)! - scores.get(a)!)
  }

  #objects(types: Pair<ts.Type>, place: Place): void {
    // Every use of bytes has the same two types, and each needs its own line.
    if (types.every((type, side) => this.#isBuiltIn(type, side) && isBinary(type)))
      return this.#binary(types, place)
    const seen: Map<ts.Type, Set<ts.Type>> = this.#seen[place.use]
    const partners = seen.get(types[0]) ?? new Set()
    if (partners.has(types[1])) return
    seen.set(types[0], partners.add(types[1]))
    const isBuiltIn = types.every((type, side) => this.#isBuiltIn(type, side))
    if (isBuiltIn) {
      const [before, now] = this.#both(types, argumentsOf)
      for (const [index, old] of before.entries())
        if (now[index] !== undefined) this.#add([old, now[index]], inside(place, '[]'))
      // Tuples have no name. Their members show their length.
      const name = types[0].getSymbol()?.name
      if (name !== undefined && name === types[1].getSymbol()?.name) return
    }
    this.#members(types, place, !isBuiltIn)
    if (isBuiltIn) return
    for (const kind of [ts.SignatureKind.Call, ts.SignatureKind.Construct])
      this.#signatures(
        this.#both(types, (checker, one) => checker.getSignaturesOfType(one, kind)),
        place,
      )
    const [before, now] = [types[0].getStringIndexType(), types[1].getStringIndexType()]
    if (before !== undefined && now !== undefined) this.#add([before, now], inside(place, '[]'))
  }

  /**
   * Buffers and their views have the same members, and differ by name. A result must also take what it took before,
   * because a variable or a list gets its type from the first value.
   */
  #binary(types: Pair<ts.Type>, place: Place): void {
    const [before, now] = this.#both(types, (checker, type) => ({
      name: type.symbol.name,
      text: checker.typeToString(type),
      memory: argumentsOf(checker, type).slice(0, 1).flatMap(partsOf),
    }))
    if (before.name !== now.name)
      return this.#refuse(place, place.use === 'reads' ? now.text : before.text)
    if (now.memory.some(isAny)) return
    if (before.memory.some(isAny) || !hasAll(now.memory, before.memory))
      this.#lose(place, `is narrowed from ${before.text} to ${now.text}`)
    else if (place.use === 'reads' && !hasAll(before.memory, now.memory))
      this.#refuse(place, now.text)
  }

  #isBuiltIn(type: ts.Type, side: number): boolean {
    if (this.#checkers[side]!.isTupleType(type)) return true
    const symbol = type.getSymbol()
    const file = symbol?.declarations?.[0]?.getSourceFile()
    if (file === undefined || !(symbol!.flags & SymbolFlags.Interface)) return false
    return this.#programs[side]!.isSourceFileDefaultLibrary(file)
  }

  #members(types: Pair<ts.Type>, place: Place, isDeep: boolean): void {
    const [before, now] = this.#both(types, membersOf)
    // A program gets the objects of a class from its constructor, and writes only the abstract members.
    const isClass = ((types[0].getSymbol()?.flags ?? 0) & SymbolFlags.Class) !== 0
    const isWritten = (member: ts.Symbol): boolean =>
      place.use === 'writes' && (!isClass || hasModifier(member, ts.ModifierFlags.Abstract))
    for (const [name, member] of now) {
      const old = before.get(name)
      if (isWritten(member) && isRequired(member) && !isRequired(old))
        this.#lose(inside(place, `.${name}`), 'is required')
    }
    for (const [name, old] of before) {
      const [member, here] = [now.get(name), inside(place, `.${name}`)]
      if (place.use === 'writes' && !isWritten(old)) continue
      if (member !== undefined && isDeep) this.#add(this.#typesOf([old, member]), here)
      // A function may ask for less than before.
      if (member === undefined && (place.use === 'reads' || isOptional(old)))
        this.#lose(here, 'is gone')
    }
  }

  #signatures([before, now]: Pair<readonly ts.Signature[]>, place: Place): void {
    if (before.length > 0 && now.length === 0) this.#lose(place, 'cannot be called')
    for (const old of before)
      this.#best(now, place, (comparison, match, here) => comparison.#signature([old, match], here))
    // A function of a program must also serve each new overload.
    for (const found of place.use === 'writes' && now.length > 1 ? now : [])
      this.#best(before, place, (comparison, match, here) =>
        comparison.#signature([match, found], here),
      )
  }

  #signature([before, now]: Pair<ts.Signature>, place: Place): void {
    const [old, found] = this.#both([before, now], countsOf)
    if (place.use === 'reads' && found.required > old.required)
      this.#lose(place, 'needs more arguments')
    for (let position = 0; position < old.all; position++) {
      const isSpelledOut =
        place.use === 'writes' && !hasAlias(this.#checkers[0], before.parameters[position])
      const here = { ...inside(place, `(${position + 1})`, true), isSpelledOut }
      const typeIn = (one: ts.Signature): ts.Type => one.getTypeParameterAtPosition(position)
      if (position >= found.all) this.#lose(here, 'is gone')
      else this.#add([typeIn(before), typeIn(now)], here)
    }
    this.#add([before.getReturnType(), now.getReturnType()], inside(place, '()'))
  }
}

const partsOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type])

function kindOf(type: ts.Type): string {
  if (type.flags & TypeFlags.Unknown) return 'unknown'
  const parts = type.isIntersection() ? type.types : [type]
  return PRIMITIVES.find(([, flag]) => parts.some(({ flags }) => flags & flag))?.[0] ?? 'object'
}

const isObject = (type: ts.Type): boolean => kindOf(type) === 'object'
const isAny = ({ flags }: ts.Type): boolean => (flags & TypeFlags.Any) !== 0

const isBinary = (type: ts.Type): boolean =>
  /^(?:\w+\d(?:Clamped)?Array|DataView|(?:Shared)?ArrayBuffer)$/.test(type.getSymbol()?.name ?? '')

/** Compares built-in types of two programs by their names. */
const hasAll = (wide: readonly ts.Type[], types: readonly ts.Type[]): boolean =>
  types.every((one) => wide.some((other) => other.getSymbol()?.name === one.getSymbol()?.name))

const covers = (wide: ts.Type, type: ts.Type): boolean =>
  kindOf(wide) === kindOf(type) &&
  (!wide.isLiteral() ||
    (type.isLiteral() && JSON.stringify(wide.value) === JSON.stringify(type.value)))

const isOptional = ({ flags }: ts.Symbol): boolean => (flags & SymbolFlags.Optional) !== 0

const isRequired = (member: ts.Symbol | undefined): boolean =>
  member !== undefined && !isOptional(member)

const hasModifier = ({ valueDeclaration }: ts.Symbol, flag: ts.ModifierFlags): boolean =>
  valueDeclaration !== undefined && (ts.getCombinedModifierFlags(valueDeclaration) & flag) !== 0

/** A member of a union is compared with many candidates. */
function oncePerType<T>(read: (checker: ts.TypeChecker, type: ts.Type) => T): typeof read {
  const known = new WeakMap<ts.Type, T>()
  return (checker, type) => {
    const value = known.get(type) ?? read(checker, type)
    known.set(type, value)
    return value
  }
}

const membersOf = oncePerType((checker, type): ReadonlyMap<string, ts.Symbol> => {
  const visible = checker
    .getPropertiesOfType(type)
    .filter((one) => !one.name.startsWith('#') && !hasModifier(one, ts.ModifierFlags.Private))
  // The name of a symbol's member ends with a number that differs between programs.
  return new Map(visible.map((one) => [one.name.replace(/^__(@\w+)@\d+$/, '$1'), one]))
})

/** The names of the members, and the values of those that tell the members of a union apart. */
const marksOf = oncePerType((checker, type): readonly string[] => {
  return [...membersOf(checker, type)].flatMap(([name, member]) => {
    const value = checker.getTypeOfSymbol(member)
    const isMark = value.flags & TypeFlags.Literal
    return isMark ? [name, `${name}=${checker.typeToString(value)}`] : [name]
  })
})

function argumentsOf(checker: ts.TypeChecker, type: ts.Type): readonly ts.Type[] {
  return isReference(type) ? checker.getTypeArguments(type) : []
}

const isReference = (type: ts.Type): type is ts.TypeReference => 'target' in type

/** Reads the declaration, because the type of an optional parameter has lost its alias. */
function hasAlias(checker: ts.TypeChecker, parameter: ts.Symbol | undefined): boolean {
  const declaration = parameter?.valueDeclaration
  const node = declaration && ts.isParameter(declaration) ? declaration.type : undefined
  if (node === undefined) return false
  const parts = ts.isUnionTypeNode(node) ? node.types : [node]
  return parts.some((one) => checker.getTypeFromTypeNode(one).aliasSymbol !== undefined)
}

const requiredCount = ({ declaration }: ts.Signature): number =>
  [...(declaration?.parameters ?? [])].filter(
    (one) => ts.isParameter(one) && !(one.questionToken ?? one.initializer ?? one.dotDotDotToken),
  ).length

/** A rest parameter with the type of a tuple stands for one parameter for each element. */
function countsOf(checker: ts.TypeChecker, signature: ts.Signature) {
  const counts = { all: signature.parameters.length, required: requiredCount(signature) }
  const last = signature.parameters.at(-1)
  const declaration = last?.valueDeclaration
  if (!last || !declaration || !ts.isParameter(declaration) || !declaration.dotDotDotToken)
    return counts
  const type = checker.getTypeOfSymbol(last)
  if (!isReference(type) || !isTuple(type.target)) return counts
  const { elementFlags, minLength } = type.target
  return { all: counts.all - 1 + elementFlags.length, required: counts.required + minLength }
}

const isTuple = (type: ts.GenericType): type is ts.TupleType => 'elementFlags' in type
