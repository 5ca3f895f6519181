import { type AllianceView, RefusedError } from '@bcos-ts/alliance/internal'

/** Splits a list at commas and semicolons, including the Chinese forms, and drops empty items. */
export function namesIn(list: string): readonly string[] {
  return list.split(/[,，、;；]/).flatMap((name) => (name.trim() === '' ? [] : [name.trim()]))
}

/** Returns the number of the running group whose number or name is `text`. Throws `ALLIANCE_REFUSED`. */
export function groupNumber({ groups }: AllianceView, text: string): number {
  const running = groups.filter(({ status }) => status === 'running')
  const number =
    [1, ...running.map((group) => group.number)].find((one) => String(one) === text) ??
    running.find(({ name }) => name.toLowerCase() === text.toLowerCase())?.number
  if (number !== undefined) return number
  const known = ['1', ...running.map(({ name }) => name)].join(', ')
  throw new RefusedError(`no group ${text} runs; the groups are ${known}`)
}
