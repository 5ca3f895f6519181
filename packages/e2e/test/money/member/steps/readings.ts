/**
 * The files that keep decrypted payments are damaged or lost.
 * @module
 */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type * as Api from '@bcos-ts/service/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import type { Machine } from '../machine.ts'
import { move, type Moves, skip } from '../world.ts'

const DAMAGES = {
  remove: (file: string) => rmSync(file),
  cut: (file: string) => writeFileSync(file, readFileSync(file).subarray(0, -40)),
  /** Each label gets the content of the line before it. */
  swap(file: string) {
    const lines = readFileSync(file, 'utf8').split('\n')
    writeFileSync(
      file,
      lines.map((line, at) => line.slice(0, 16) + lines.at(at - 1)!.slice(16)).join('\n'),
    )
  },
}

async function paymentsOf(reader: Machine): Promise<readonly string[]> {
  const { items } = await reader.json<Api.Page<Api.Payment>>(
    'payments --all -g business --limit 1000',
  )
  return items.map((one) => [one.transaction, one.smallestUnits, one.offer, one.reference].join())
}

export const READINGS: Moves = {
  damageReadings: move({
    weights: { orders: 1, losses: 1 },
    draw: (random) => ({ damage: random.pick(['remove', 'cut', 'swap'] as const) }),
    async take(world, { damage }) {
      const regulators = world.features.shape === 'guide' ? [world.machine('authority')] : []
      for (const reader of [world.home, ...regulators]) {
        const before = await paymentsOf(reader)
        const folder = memberPath(reader.folder, 'readings')
        if (!existsSync(folder)) skip()
        for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
          if (path.includes('/')) DAMAGES[damage](join(folder, path))
        const after = new Set(await paymentsOf(reader))
        const changed = before.filter((one) => !after.has(one))
        if (changed.length > 0)
          world.report('truth', 'damaged readings change a list of payments', changed.join('\n'))
      }
    },
  }),
}
