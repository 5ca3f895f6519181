/**
 * Compares `createEvm` with @ethereumjs/evm and with revm in Hardhat's EDR, in one run and in alternating rounds.
 *
 * `pnpm --filter @bcos-ts/evm-adapter rivals [FOLDER]` needs a build. For EDR, first run
 * `npm install --prefix FOLDER @nomicfoundation/edr@0.13.0` with a folder outside of the project.
 * @module
 */
import { deepStrictEqual } from 'node:assert'
import { createRequire } from 'node:module'
import { fromHex } from '@bcos-ts/common'
import { createEvm } from '@bcos-ts/evm-adapter'
import { edrIn, type Engine, ethereumjs, ours, SENDER } from './rival-engines.ts'

const SOURCE = `pragma solidity ^0.8.20;
contract Bench {
  mapping(address => uint256) public balanceOf;
  event Transfer(address indexed from, address indexed to, uint256 amount);
  constructor() { balanceOf[msg.sender] = 1e30; }
  function transfer(address to, uint256 amount) external returns (bool) {
    require(balanceOf[msg.sender] >= amount, "too poor");
    balanceOf[msg.sender] -= amount;
    balanceOf[to] += amount;
    emit Transfer(msg.sender, to, amount);
    return true;
  }
  function loop(uint256 rounds) external pure returns (uint256 x) {
    x = 1;
    for (uint256 i = 0; i < rounds; i++) x = (x * 6364136223846793005 + i) % (2 ** 127 - 1) ^ (x >> 7);
  }
}`
/** So many receivers take turns that no cache of hashes holds them. */
const TRANSFERS = Array.from({ length: 50_000 }, (_, i) => [
  i.toString(16).padStart(40, 'b'),
  1000n,
])
const CASES = [
  { title: 'token transfer, one receiver', name: 'transfer', inputs: TRANSFERS.slice(0, 1) },
  { title: 'token transfer, many receivers', name: 'transfer', inputs: TRANSFERS },
  { title: 'loop of arithmetic', name: 'loop', inputs: [[2000n]] },
]
const print = (line: string): void => void process.stdout.write(`${line}\n`)
const ROUNDS = 7
const ROUND_MICROS = 400_000

/** Processor time of all threads, because EDR has its own. */
function cpuMicros(): number {
  const { user, system } = process.cpuUsage()
  return user + system
}

async function microsPerCall(call: () => unknown): Promise<number> {
  const start = cpuMicros()
  let calls = 0
  for (let batch = 1; cpuMicros() - start < ROUND_MICROS; batch = Math.ceil(calls / 4)) {
    for (let i = 0; i < batch; i++) {
      const result = call()
      if (result instanceof Promise) await result
    }
    calls += batch
  }
  return (cpuMicros() - start) / calls
}

function inTurns<T>(inputs: readonly T[], call: (input: T) => unknown): () => unknown {
  let calls = 0
  return () => call(inputs[calls++ % inputs.length]!)
}

const solc = createRequire(import.meta.url)('solc-latest')
const outputSelection = { '*': { '*': ['abi', 'evm.bytecode'] } }
const settings = { optimizer: { enabled: true }, outputSelection }
const input = { language: 'Solidity', sources: { a: { content: SOURCE } }, settings }
const artifact = JSON.parse(solc.compile(JSON.stringify(input))).contracts.a.Bench
const code = fromHex(artifact.evm.bytecode.object)

const [edrFolder] = process.argv.slice(2)
const engines = new Map<string, Engine>([
  ['evm.send', ours],
  ['@ethereumjs/evm', ethereumjs],
])
if (edrFolder === undefined) print('EDR is left out. Name the folder where it is installed.')
else engines.set('revm in EDR, eth_call', edrIn(edrFolder))

print('| call | engine | µs of processor time | times evm.send |\n| --- | --- | --- | --- |')
for (const { title, name, inputs } of CASES) {
  const contract = createEvm().deploy(artifact, [], { from: SENDER })
  const encoded = inputs.map((args) => contract.encode(name, args))
  const data = encoded[0]!
  const expected = (await ours(code, data)).outcome
  const rows: { engine: string; call: () => unknown; times: number[] }[] = []
  for (const [engine, prepare] of engines) {
    const { outcome, call } = await prepare(code, data)
    deepStrictEqual(outcome, expected)
    rows.push({ engine, call: inTurns(encoded, call), times: [] })
  }
  const byName = inTurns<readonly (string | bigint)[]>(inputs, (args) =>
    contract.send(name, args, { from: SENDER }),
  )
  rows.splice(1, 0, { engine: 'contract.send, with the ABI', call: byName, times: [] })
  for (let round = 0; round < ROUNDS; round++)
    for (const { call, times } of rows) times.push(await microsPerCall(call))
  // The median leaves out the first rounds, in which the code becomes hot.
  const medians = rows.map(({ times }) => times.toSorted((a, b) => a - b)[ROUNDS >> 1]!)
  for (const [at, { engine }] of rows.entries()) {
    const micros = medians[at]!
    const ratio = (micros / medians[0]!).toFixed(1)
    print(`| ${title} | ${engine} | ${micros.toFixed(1)} | ${ratio} |`)
  }
}
