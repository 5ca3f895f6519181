import type { ComponentChildren } from 'preact'

const GAP = '\0'

/** A translated sentence with links or other elements in the places of its words in braces. */
export function filled<TName>(
  t: (name: TName, values: Readonly<Record<string, string>>) => string,
  name: TName,
  parts: Readonly<Record<string, ComponentChildren>>,
): ComponentChildren {
  const marks = Object.fromEntries(Object.keys(parts).map((key) => [key, GAP + key + GAP]))
  return t(name, marks)
    .split(GAP)
    .map((piece, at) => (at % 2 === 0 ? piece : parts[piece]))
}
