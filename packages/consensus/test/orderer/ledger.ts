/**
 * An application for the simulator that shows a second effect of a call: it lists every value, and returns the length of the list.
 * @module
 */
import { fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { Group, type GroupOptions, type Init } from '@bcos-ts/fixtures/consensus/orderer/group'
import type { OrdererMember } from '../../src/index.ts'

export class Ledgers {
  readonly group: Group
  /** The list of each machine since its last start. */
  readonly lists: string[][] = []
  /** Called after a machine has listed a value. */
  onValue: (machine: number, length: number) => void = () => {}

  constructor(options: GroupOptions) {
    this.group = new Group({
      ...options,
      change: (init, machine) => {
        const own = { ...init, ...this.#applicationOf(machine, options.every ?? 5) }
        return { ...own, ...options.change?.(own, machine) }
      },
    })
  }

  at(machine: number): OrdererMember<Uint8Array, unknown> {
    return this.group.machine(machine).orderer
  }

  /** The result of a call, or its error. */
  call(machine: number, value: string, key?: string): Promise<unknown> {
    return this.group.outcome(this.at(machine).call(utf8(value), { key }), 40_000)
  }

  /** The list as a read gives it, or the error. */
  read(machine: number): Promise<unknown> {
    return this.group.outcome(
      this.at(machine).read(() => [...this.lists[machine]!]),
      40_000,
    )
  }

  #applicationOf(machine: number, every: number): Pick<Init, 'deliver' | 'snapshots'> {
    this.lists[machine] = []
    return {
      deliver: (value) => {
        const length = this.lists[machine]!.push(fromUtf8(value))
        this.onValue(machine, length)
        return length
      },
      snapshots: {
        every,
        save: () => utf8(JSON.stringify(this.lists[machine])),
        load: (bytes) => void (this.lists[machine] = JSON.parse(fromUtf8(bytes))),
      },
    }
  }
}
