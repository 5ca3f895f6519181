/**
 * Proves that an organisation can run a C++ node in an alliance. Needs the program of a C++ node 2.9, and a built command:
 *
 *     pnpm --filter @bcos-ts/e2e alliance-with-cpp /usr/bin/fisco-bcos
 *
 * Three organisations form an alliance and a group. The C++ node replaces the node of one of them, with the files that its
 * agent keeps. Every block then needs its vote. Certificates are revoked, also that of the C++ node, and a fourth organisation
 * joins. The exit code is 1 when the nodes disagree.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { argv, exit, stdout } from 'node:process'
import { until } from '@bcos-ts/common/internal/testing'
import { Client, Tables, type Transport } from '@bcos-ts/sdk'
import { createMachines, type Machine } from '../test/members/machines.ts'
import { account } from '../test/support/load.ts'

const GROUPS = [1, 2]
const [program] = argv.slice(2)
const write = (line: string): void => void stdout.write(`${line}\n`)
if (program === undefined) {
  write('usage: alliance-with-cpp PROGRAM')
  exit(2)
}
const machines = await createMachines()
if (machines === undefined) {
  write('this needs Linux')
  exit(2)
}
const machineAt = (index: number): Machine => {
  const machine = machines.all[index]
  if (machine === undefined) throw new Error(`there is no machine ${index}`)
  return machine
}
const [a, b, c, d] = [machineAt(0), machineAt(1), machineAt(2), machineAt(3)]

async function admit(machine: Machine, name: string, by: readonly Machine[]): Promise<void> {
  const words = await machine.startJoining(await a.do('alliance', 'invite', name))
  for (const member of by) await member.do('alliance', 'approve', name, ...words.split(' '))
  const { exitCode, err } = await machine.joined()
  if (exitCode !== 0) throw new Error(err)
}

/** JSON-RPC of the node on a machine. */
function clientOf(machine: Machine): Client {
  const transport: Transport = {
    request: (method, params) => machine.ask(method, ...params),
    close: () => Promise.resolve(),
  }
  return new Client({ transport })
}

async function heightOf(machine: Machine, group: number): Promise<number> {
  return Number((await machine.ask('getBlockNumber', group)) ?? -1)
}

/** Writes rows in both groups, and compares all blocks on these machines. */
async function check(what: string, all: readonly Machine[]): Promise<void> {
  for (const group of GROUPS) {
    const tables = new Tables(clientOf(a).group(group), account)
    const name = `t_${what.replaceAll(/\W/g, '_')}`
    await tables.create(name, 'name', ['price'])
    await tables.insert(name, 'apple', { price: '3' })
    const height = await heightOf(a, group)
    await until(`all nodes have block ${height} of group ${group}`, async () => {
      const heights = await Promise.all(all.map((machine) => heightOf(machine, group)))
      return heights.every((one) => one >= height)
    })
    for (let number = 0; number <= height; number++) {
      const hex = `0x${number.toString(16)}`
      const hashes = await Promise.all(
        all.map((machine) => machine.ask('getBlockHashByNumber', group, hex)),
      )
      if (new Set(hashes).size !== 1) throw new Error(`block ${number} of group ${group} differs`)
    }
    write(`${what}: ${height} blocks of group ${group} are equal on ${all.length} nodes`)
  }
}

async function sealersAre(names: string, all: readonly Machine[]): Promise<void> {
  await until(`${names} seal group 1`, async () => {
    const sealers = await a.ask('getSealerList', 1)
    const ids = all.map((machine) => machine.nodeId())
    return Array.isArray(sealers) && ids.every((id) => sealers.includes(id))
  })
}

/** The steps of the guide. */
function useCppNode({ folder }: Machine, file: string): void {
  const node = join(folder, 'alliance', 'node0')
  rmSync(join(node, 'data'), { recursive: true })
  const script = join(node, 'start.sh')
  const text = readFileSync(script, 'utf8')
  writeFileSync(script, text.replace(/nohup .* start/, `nohup ${file}`))
}

/** Revokes the certificate of an organisation and waits until the C++ node is connected to its next node only. */
async function revoke(machine: Machine, name: string): Promise<void> {
  const old = machine.nodeId()
  await machine.do('alliance', 'revoke', name)
  await until(`the old node of ${name} is refused, and the next one connected`, async () => {
    const [next, observer] = [machine.nodeId(), machine === c ? a : c]
    const ids = await observer.ask('getNodeIDList', 1)
    return next !== old && Array.isArray(ids) && ids.includes(next) && !ids.includes(old)
  })
  await sealersAre('three organisations', [a, b, c])
}

try {
  await a.create('bank-a', '--cpp-nodes')
  await admit(b, 'bank-b', [a])
  await admit(c, 'bank-c', [a, b])
  await a.do('group', 'create', 'loans', '--with', 'bank-b,bank-c')
  await Promise.all([b, c].map((machine) => machine.do('group', 'accept', 'loans')))
  await sealersAre('three organisations', [a, b, c])
  await until('the account is an operator in both groups', async () => {
    return (await a.run('account', 'register', account.address, '--groups', '1,2')).exitCode === 0
  })
  await check('only bcos-ts', [a, b, c])

  await c.script('node0/stop.sh')
  useCppNode(c, program)
  await c.script('node0/start.sh')
  await check('with a C++ node', [a, b, c])

  await revoke(b, 'bank-b')
  await revoke(c, 'bank-c')
  await check('after two revocations', [a, b, c])

  await admit(d, 'bank-d', [a, b])
  await c.script('node0/stop.sh')
  await c.script('node0/start.sh')
  await sealersAre('four organisations', [a, b, c, d])
  await until('the C++ node is connected to the fourth', async () => {
    const ids = await c.ask('getNodeIDList', 1)
    return Array.isArray(ids) && ids.includes(d.nodeId())
  })
  await check('after a restart', [a, b, c])
} finally {
  await machines.dispose()
}
exit(0)
