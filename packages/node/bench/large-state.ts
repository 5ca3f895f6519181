/** A token with millions of balances under real keys, and what a process spends on it. Linux only. */
import { randomInt } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { bytesToBigInt } from '@bcos-ts/common'
import { type BenchChain, suite } from '@bcos-ts/fixtures/node/bench-chain'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import { call } from '@bcos-ts/fixtures/node/workloads'
import type { Address, Transaction } from '@bcos-ts/protocol'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'

const SOURCE = `
pragma solidity ^0.6.10;

contract Holders {
  mapping(address => uint256) public balanceOf;
  event Transfer(address indexed from, address indexed to, uint256 value);
  function move(uint256 from, uint256 to, uint256 value) public {
    require(balanceOf[address(from)] >= value);
    balanceOf[address(from)] -= value;
    balanceOf[address(to)] += value;
    emit Transfer(address(from), address(to), value);
  }
}`

const FILLED_AT_ONCE = 10_000
/** Far above the ids of the chain. */
const FIRST_ID = 10 ** 12
/** A number for sorting has the first digits of a key, and its holder below them. */
const HOLDERS_MAX = 2 ** 29

const words = new DataView(new ArrayBuffer(64))

/** The key of a balance: the hash of the holder and of slot 0, in decimal digits. */
function slotOf(holder: number): string {
  words.setUint32(28, holder)
  return bytesToBigInt(suite.hash(new Uint8Array(words.buffer))).toString()
}

/**
 * Deploys the token and writes its balances without transactions, unless `note` says that this was done. Nine tenths come
 * in the order of their keys, which is fast. The last tenth comes in random order, and fills the upper levels of the database.
 */
export async function fillToken(
  chain: BenchChain,
  { holders, note }: { readonly holders: number; readonly note: string },
  onProgress: (done: number) => void,
): Promise<Address> {
  if (existsSync(note)) return readFileSync(note, 'utf8')
  const token = await chain.deploy(compiled(SOURCE).get('Holders')!)
  const order = Float64Array.from({ length: holders }, (_, holder) =>
    holder % 10 === 0
      ? 1e7 * HOLDERS_MAX + holder
      : Number(slotOf(holder).slice(0, 7)) * HOLDERS_MAX + holder,
  ).toSorted()
  for (let at = 0; at < holders; at += FILLED_AT_ONCE) {
    const writes = Array.from(order.subarray(at, at + FILLED_AT_ONCE), (packed): RowsOfKey => {
      const holder = packed % HOLDERS_MAX
      const key = slotOf(holder)
      const fields = new Map().set('value', String(1e9 + holder)).set('key', key)
      const row = { id: FIRST_ID + holder, blockNumber: 1, isRemoved: false, fields }
      return { table: `c_${token}`, key, rows: [row] }
    })
    await chain.storage.rewrite!(writes)
    onProgress(at + writes.length)
  }
  await otherThreadsIdle()
  writeFileSync(note, token)
  return token
}

/** A transfer between two random holders. */
export function randomTransfer(chain: BenchChain, token: Address, holders: number): Transaction {
  const [from, to] = [0, 1].map(() => BigInt(randomInt(holders)))
  return chain.transaction(token, call('move(uint256,uint256,uint256)', from!, to!, 1n))
}

const numberIn = (file: string, name: string): number =>
  Number(
    new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(readFileSync(`/proc/self/${file}`, 'utf8'))?.[1],
  )

export const writtenBytes = (): number => numberIn('io', 'wchar')

/** Without the pages of mapped files, which the system can drop. */
export const ownMemoryMiB = (): number => numberIn('status', 'RssAnon') / 1024

function works(id: string): boolean {
  try {
    return (
      Number(id) !== process.pid &&
      /\) [RD] /.test(readFileSync(`/proc/self/task/${id}/stat`, 'utf8'))
    )
  } catch {
    return false
  }
}

/** Waits for the compactions that are due, as a chain below full load does between two blocks. */
export async function otherThreadsIdle(): Promise<void> {
  for (let ms = 10; readdirSync('/proc/self/task').some(works); ms = Math.min(200, 2 * ms))
    await setTimeout(ms)
}
