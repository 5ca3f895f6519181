/** Each pattern has the name of its text. The named groups of the pattern fill that text. */
export type Causes<TName> = readonly (readonly [RegExp, TName])[]

/** `undefined` if no pattern fits. */
export function translatedCause<TName>(
  text: string,
  causes: Causes<TName>,
  translate: (name: TName, values: Readonly<Record<string, string>>) => string,
): string | undefined {
  const found = causes.find(([pattern]) => pattern.test(text))
  return found && translate(found[1], found[0].exec(text)?.groups ?? {})
}
