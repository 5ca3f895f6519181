import { utf8 } from '@bcos-ts/common'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Group } from './group.ts'

const timeout = (group: Group, machine: number): Promise<unknown> =>
  group.outcome(group.machine(machine).orderer.order(utf8('a'), { timeoutMs: 4000 }))

function watchWarnings(): readonly unknown[] {
  const warnings: unknown[] = []
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((one) => void warnings.push(one))
  onTestFinished(() => spy.mockRestore())
  return warnings
}

describe('an orderer that cannot work', () => {
  it('says at a timeout that too few members are connected, or that it is no member', async () => {
    const group = new Group({ size: 5 })
    group.cluster.start(4)
    expect(String(await timeout(group, 4))).toContain('call addMember at the others')
    group.cluster.crash(2)
    group.cluster.crash(3)
    expect(String(await timeout(group, 0))).toContain('2 of 4 members are connected, and 3')
  })

  it('warns once of a member with another name, also without a logger', async () => {
    const warnings = watchWarnings()
    const group = new Group({
      change: (_, machine) => [{ logger: undefined as never }, { name: 'other' }][machine] ?? {},
    })
    await group.pass(3000)
    expect(warnings).toEqual([expect.stringContaining('Member 1 runs another log')])
  })

  it('warns when nobody signs its snapshots', async () => {
    const warnings = watchWarnings()
    const group = new Group({
      change: (_, machine) =>
        machine === 0 ? { logger: undefined as never } : { snapshots: undefined as never },
      every: 1,
    })
    await group.order(0, 9)
    expect(warnings).toEqual([expect.stringContaining('its log grows')])
  })
})
