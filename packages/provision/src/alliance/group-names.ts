import { type AllianceView, RefusedError } from '@bcos-ts/alliance'

/** The items of a list with commas, also Chinese ones. */
export function namesIn(list: string): readonly string[] {
  return list.split(/[,，、;；]/).flatMap((name) => (name.trim() === '' ? [] : [name.trim()]))
}

/** The running group with this number, or else with this name. Throws `ALLIANCE_REFUSED`. */
export function groupNumber({ groups }: AllianceView, text: string): number {
  const running = groups.filter(({ status }) => status === 'running')
  const number =
    [1, ...running.map((group) => group.number)].find((one) => String(one) === text) ??
    running.find(({ name }) => name.toLowerCase() === text.toLowerCase())?.number
  if (number !== undefined) return number
  const known = ['1', ...running.map(({ name }) => name)].join(', ')
  throw new RefusedError(`no group ${text} runs; the groups are ${known}`)
}
