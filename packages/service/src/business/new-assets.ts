/**
 * Prepares a member for what others have created, so that they can pay it and send it invoices by its name.
 * @module
 */
import { fromUtf8, fromHex } from '@bcos-ts/common'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { everyItem } from '@bcos-ts/sdk'
import { unlessOutage } from '../errors.ts'
import { MAIN } from '../store/keys.ts'
import type { Group } from './group.ts'

/** Each asset costs every member a transaction, so each creator has a share. */
const ASSETS_OF_A_MEMBER = 20

interface Seen {
  nextBlock: number
  readonly names: Set<string>
  readonly counts: Map<string, number>
}

const SEEN = new WeakMap<Group, Seen>()

/** The first assets of each member, by the event that any contract can log. */
export async function createdAssets(
  group: Group,
): Promise<{ readonly names: ReadonlySet<string> }> {
  const seen = SEEN.get(group) ?? { nextBlock: 0, names: new Set(), counts: new Map() }
  SEEN.set(group, seen)
  const { index } = group.client
  const { indexedBlock: toBlock } = await index.status()
  if (toBlock < seen.nextBlock) return seen
  for await (const { sender, data } of everyItem(index.events, {
    event: 'AssetCreated(string)',
    fromBlock: seen.nextBlock,
    toBlock,
    order: 'oldest',
  })) {
    const [member = ''] = (await group.parties.ofAddress(sender)).name.split('/')
    const [name, count] = [nameIn(data), seen.counts.get(member) ?? 0]
    if (name === undefined || seen.names.has(name) || count >= ASSETS_OF_A_MEMBER) continue
    seen.counts.set(member, count + 1)
    seen.names.add(name)
  }
  seen.nextBlock = toBlock + 1
  return seen
}

function nameIn(data: string): string | undefined {
  try {
    return data.length > 1000
      ? undefined
      : fromUtf8(fromHex(String(decodeAbi(['bytes'], fromHex(data))[0])))
  } catch (error) {
    return unlessOutage(error)
  }
}

/**
 * Creates `main`, and opens it in new hidden assets. `done` has what earlier calls have prepared. A member that keeps all its keys
 * elsewhere gets no account.
 */
export async function prepareMember(
  group: Group,
  done: Set<string>,
  mayWrite: () => Promise<boolean>,
): Promise<void> {
  const waiting = [...(await createdAssets(group)).names].filter((name) => !done.has(name))
  if (waiting.length === 0 && (done.has('') || !(await hasSharedContract(group)))) return
  if (!(await mayWrite())) return
  const hasKey =
    group.keys.accountNames().includes(MAIN) || (await group.consoleAccount()) !== undefined
  if (!hasKey && (await group.parties.ownAddresses()).length > 0) return
  const account = await group.writer(MAIN)
  done.add('')
  for (const name of waiting) {
    const issuer = await group
      .read(group.hidden.address, 'assetOf(string)', 'address', name)
      .catch(unlessOutage)
    const isPublic =
      issuer === undefined ||
      (await group.read(issuer, 'isPublic()', 'bool').catch(unlessOutage)) === 'true'
    if (!isPublic) await group.open(name, account).catch(unlessOutage)
    done.add(name)
  }
}

async function hasSharedContract({ client }: Group): Promise<boolean> {
  return (
    (await client.index.events({ event: 'SharedContractCreated(address)', limit: 1 })).items
      .length > 0
  )
}
