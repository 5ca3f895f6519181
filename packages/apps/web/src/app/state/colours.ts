/**
 * Each member gets the next colour when this browser first shows it, and keeps it whoever comes or goes.
 * @module
 */
import { type Chain, ownerOfNode } from './chain.ts'
import { changeStoredList, isText, readStoredList } from './storage.ts'

const DEGREES = 360
const FIRST_HUE = 185
/** The step in hue between two members, in degrees. With it, colours that follow each other are far apart. */
const GOLDEN_ANGLE = 137.5
const KEPT_MAX = 500

let seen = readStoredList('colours', isText)

export function memberColour(name: string): string {
  if (!seen.includes(name)) {
    changeStoredList('colours', isText, (stored) => {
      seen = [...new Set([...stored, ...seen, name])]
      return seen.slice(0, KEPT_MAX)
    })
  }
  const place = seen.indexOf(name)
  const hue = Math.round(FIRST_HUE + place * GOLDEN_ANGLE) % DEGREES
  return `hsl(${hue} 55% ${[42, 52, 62][place % 3]}%)`
}

/** The colour of a node. All nodes of an organisation have the organisation's colour. */
export function nodeColour(chain: Pick<Chain, 'names'>, nodeId: string): string {
  return memberColour(ownerOfNode(chain, nodeId)?.name || nodeId)
}
