import { utf8 } from '@bcos-ts/common'
import { Group, keyOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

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

  it('warns of a misspelt option, and names a missing or wrong one', () => {
    const warnings = watchWarnings()
    const open = (options: object) => () => new Group({ founders: 1, change: () => options })
    open({ logger: undefined, storage: {} })()
    expect(warnings).toEqual([expect.stringContaining('no option storage')])
    expect(open({ deliver: undefined })).toThrow('lacks the function deliver')
    expect(open({ store: Promise.resolve() })).toThrow('await openRecordStore')
    expect(open({ logger: console })).toThrow('no Logger')
  })

  it('refuses a mistyped key, and continues if the transport refuses a forced one', async () => {
    const mistyped = utf8('0123')
    const group = new Group({
      protocol: 'raft',
      change: ({ send }) => ({
        send(to, message) {
          if (to.length === mistyped.length) throw new Error('no such address')
          send(to, message)
        },
      }),
    })
    const { orderer } = group.machine(0)
    await group.order(0, 1)
    expect(String(await group.outcome(orderer.addMember(mistyped)))).toContain('has 4 bytes')
    expect(String(await group.outcome(orderer.removeMember(keyOf(7))))).toContain('never been')
    await group.outcome(orderer.addMember(mistyped, { force: true }))
    await group.order(1, 1)
    expect(await group.outcome(orderer.removeMember(mistyped))).toMatchObject({ isDone: true })
    expect([group.membersAt(0), group.failures]).toEqual([[0, 1, 2, 3], []])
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
