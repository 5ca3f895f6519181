/**
 * Plays each scene that the parent process names, and answers with its failure, or with an empty text.
 * @module
 */
import { inspect } from 'node:util'
import { BANKS } from './banks.ts'
import { GUIDE } from './lost.ts'
import { traced } from './support.ts'
import { TRADE } from './trade.ts'
import { TRUSTEES } from './trustees.ts'

const SCENES = { ...TRADE, ...BANKS, ...GUIDE, ...TRUSTEES }
export type SceneName = keyof typeof SCENES

async function play(name: SceneName): Promise<string> {
  traced.length = 0
  try {
    await SCENES[name]()
    return ''
  } catch (error) {
    const last = [...new Set(traced)].slice(-10).join('\n')
    return `${inspect(error, { depth: 6 })}\nThe last commands and requests:\n${last}`
  }
}

export function serveScenes(): void {
  process.on('message', (name: SceneName) => void play(name).then((one) => process.send?.(one)))
  process.on('disconnect', () => process.exit())
}
