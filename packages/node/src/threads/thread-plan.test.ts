import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { threadPlanOf } from './thread-plan.ts'

const host = mkdtempSync(join(tmpdir(), 'bcos-ts-thread-plan-'))
for (const name of ['node0', 'node1', 'node2', 'node3', 'other']) {
  mkdirSync(join(host, name))
  writeFileSync(join(host, name, 'config.ini'), '')
}
mkdirSync(join(host, 'node4'))

afterAll(() => rmSync(host, { recursive: true }))

describe('the threads of a node', () => {
  it.each([
    ['node0', '', 1, 1, 0],
    ['node0', '', 2, 2, 0],
    ['node0', '', 8, 2, 0],
    ['node0', ' ', 16, 4, 2],
    ['node0', '8', 2, 8, 4],
    ['node0', '3', 64, 3, 0],
    ['other', '', 4, 4, 2],
    ['other', '', 64, 64, 8],
  ])('of %s with "%s" on %i cores: %i cores, %i groups', (name, setting, machine, ...plan) => {
    const { cores, groupThreadsMax } = threadPlanOf(join(host, name), setting, machine)
    expect([cores, groupThreadsMax]).toEqual(plan)
  })

  it('refuses a setting that is no number', () => {
    expect(() => threadPlanOf(host, 'many')).toThrow('BCOS_TS_CORES')
  })
})
