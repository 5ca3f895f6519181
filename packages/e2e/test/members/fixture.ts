/**
 * The one fixture for alliances: a temporary folder with the machines of the members, and the steps that most tests begin with.
 * @module
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually, until } from '@bcos-ts/common/internal/testing'
import { connectAgent } from '@bcos-ts/provision/internal/organisation'
import { httpTransport, type Transport } from '@bcos-ts/sdk'
import { reservePorts } from '@bcos-ts/testing/servers'
import { localTokenOf, Machine } from './machines.ts'

/** Four ports of a node and its agent, and a spare one. */
const SLOT_PORTS = 5
const SLOTS = 12

/** Its machines listen on the loopback address. A slot is a set of ports; each machine has the slot of its position. */
export class TestAlliance {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'bcos-ts-alliance-'))
  readonly machines: Machine[] = []
  readonly #firstPort: number
  readonly #stops: (() => Promise<void>)[] = []

  private constructor(firstPort: number) {
    this.#firstPort = firstPort
  }

  static async open(): Promise<TestAlliance> {
    return new TestAlliance(await reservePorts(SLOT_PORTS * SLOTS))
  }

  /** For peers, Channel, JSON-RPC and invitations, in the order of `--ports`. */
  portsOf(slot: number): number[] {
    return [0, 1, 2, 3].map((offset) => this.#firstPort + SLOT_PORTS * slot + offset)
  }

  sparePortOf(slot: number): number {
    return this.#firstPort + SLOT_PORTS * slot + 4
  }

  rpcUrlOf(slot: number): string {
    return `http://127.0.0.1:${this.portsOf(slot)[2]}`
  }

  /** Logs in to the node of a slot as the member's own commands do. Each start of the node changes its token. */
  transportOf(
    slot: number,
    member: string = join(this.machines[slot]!.folder, 'alliance'),
  ): Transport {
    const url = this.rpcUrlOf(slot)
    return {
      request: (method, params) =>
        httpTransport({ url, token: localTokenOf(member) }).request(method, params),
      close: () => Promise.resolve(),
    }
  }

  /** An empty machine. `options` go to its `alliance create` or `alliance join`. */
  addMachine(name: string, ...options: readonly string[]): Machine {
    const network = ['--host', '127.0.0.1', '--ports', this.portsOf(this.machines.length).join()]
    const machine = new Machine(join(this.folder, name), undefined, [...network, ...options])
    this.machines.push(machine)
    return machine
  }

  /** The first machine invites and approves a member. Resolves with what the `alliance join` of that member has printed. */
  async admit(machine: Machine, name: string, ...options: readonly string[]): Promise<string> {
    const printed = await this.machines[0]!.do('alliance', 'invite', name, ...options)
    return this.admitInvited(machine, name, invitationsIn(printed)[0] ?? '')
  }

  /** Like {@link admit}, for a member that has the line of its invitation. */
  async admitInvited(machine: Machine, name: string, line: string): Promise<string> {
    await this.machines[0]!.do('alliance', 'approve', name, await machine.startJoining(line))
    const { exitCode, out, err } = await machine.joined()
    if (exitCode !== 0) throw new Error(`${name} has not joined: ${err}${out}`)
    return out
  }

  /** The first machine creates a group, and all others accept it. */
  async createGroup(name: string, ...options: readonly string[]): Promise<void> {
    await this.machines[0]!.do('group', 'create', name, ...options)
    await Promise.all(
      this.machines.slice(1).map(async (machine) => {
        await until(`a member is asked to join ${name}`, async () => {
          const { groups } = await connectAgent(join(machine.folder, 'alliance')).view()
          return groups.some((group) => group.name === name)
        })
        await machine.do('group', 'accept', name)
      }),
    )
  }

  /** Registers how to stop a further process of a member. */
  beforeDisposal(stop: () => Promise<void>): void {
    this.#stops.push(stop)
  }

  /** Stops all nodes and agents, and removes their files. */
  async dispose(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()))
    await Promise.all(this.machines.map((machine) => machine.stop()))
    rmSync(this.folder, { recursive: true, force: true })
  }
}

/** After a revocation, the agent restarts the node and then itself. A stop before that has ended would miss the node. */
export function untilNodeIsReplaced(machine: Machine, revoked: string): Promise<void> {
  return eventually(async () => {
    const { members } = await connectAgent(join(machine.folder, 'alliance')).view()
    if (!members.some(({ isSelf, isOnline, nodeId }) => isSelf && isOnline && nodeId !== revoked))
      throw new Error(`the next node does not run. Its agent says:\n${machine.log()}`)
  })
}

/** The lines that a command has printed for new members. */
export const invitationsIn = (printed: string): readonly string[] =>
  printed.match(/bcos-ts alliance join \S+/g) ?? []
