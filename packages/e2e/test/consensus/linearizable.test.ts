// @module-tag long
/** Porcupine checks the histories of a key-value service on the orderer. `BCOS_TS_SEED` selects other operations and faults. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { env } from 'node:process'
import { eventually } from '@bcos-ts/common/internal/testing'
import { describe, expect, it } from 'vitest'
import { SeededRandom } from './chaos/seeded-random.ts'
import { Clients } from './orderer/linearizable/clients.ts'
import { Cluster } from './orderer/linearizable/cluster.ts'
import { flowsAround, runFaults } from './orderer/linearizable/faults.ts'
import { hasGo, History } from './orderer/linearizable/history.ts'
import type { Input } from './orderer/linearizable/messages.ts'

const SEED = Number(env['BCOS_TS_SEED'] ?? 1)
const note = hasGo() ? '' : ' (skipped: Porcupine needs Go)'

describe.skipIf(note !== '')(`a key-value service of real processes${note}`, () => {
  it.for(['pbft', 'raft'] as const)(
    'is linearizable with %s, under faults and changes of the members',
    (protocol, { annotate }) =>
      Cluster.run(protocol, async (cluster) => {
        const clients = new Clients(cluster, SEED)
        const steps = await runFaults({
          cluster,
          clients,
          random: new SeededRandom(SEED, protocol),
        })
        await clients.finish()

        const { history, counts } = clients
        const file = join(cluster.folder, 'history.json')
        writeFileSync(file, JSON.stringify(history.operations))
        expect(await history.refusedKeys(), `the keys that Porcupine refuses in ${file}`).toEqual(
          [],
        )

        const { fetchedSnapshots } = cluster
        const figures = { operations: history.operations.length, ...counts, fetchedSnapshots }
        await annotate(`seed ${SEED}, ${steps} faults and changes: ${JSON.stringify(figures)}`)
        for (const [name, count] of Object.entries(figures)) expect(count, name).toBeGreaterThan(0)
      }),
  )

  it('is not linearizable if it reads without `read`, or repeats a call with another key', () =>
    Cluster.run('raft', async (cluster) => {
      const [connected, isolated] = [cluster.running.get(0)!, cluster.running.get(3)!]
      const history = new History()
      const append = (key: string): Input => ({ kind: 'append', key, text: 'a' })
      const write = (key: string, idempotencyKey: string) =>
        eventually(() => connected.ask('write', append(key), { key: idempotencyKey }))
      const get = (key: string) => eventually(() => connected.ask('get', key))

      // The member is cut off before the first write, so its state is certain to be stale.
      cluster.links.begin('cut', flowsAround([3]))
      for (const key of ['right', 'stale', 'doubled'])
        history.begin(append(key))(await write(key, key))
      await write('right', 'right')
      await write('doubled', 'another key')
      history.begin({ kind: 'get', key: 'right' })(await get('right'))
      history.begin({ kind: 'get', key: 'doubled' })(await get('doubled'))
      history.begin({ kind: 'get', key: 'stale' })(await isolated.ask('peek', 'stale'))

      expect(await history.refusedKeys()).toEqual(['doubled', 'stale'])
    }))
})
