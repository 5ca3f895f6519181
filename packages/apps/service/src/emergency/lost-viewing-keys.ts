/**
 * Gets hidden money out of retired accounts whose viewing keys are lost (protocol/hidden-settlement §4). The member
 * requests a recovery on the chain, and the asset's auditor answers for all accounts and assets in one file. That file
 * need not be kept secret, because only the requesting member can use it.
 * @module
 */
import { equalBytes, fromHex, isBcosError, messageOf, to0x, toHex } from '@bcos-ts/common/internal'
import {
  answerHiddenRecovery,
  HIDDEN_ASSET_ADDRESS,
  HiddenWallet,
  publicViewingKey,
} from '@bcos-ts/privacy'
import {
  countRecords,
  findSettlementAccount,
  readAccount,
  readAuditor,
  readRecord,
  releaseEndedOffers,
} from '@bcos-ts/privacy/internal'
import { ownershipOf, type SigningAccount } from '@bcos-ts/sdk'
import { fullPage } from '@bcos-ts/sdk/internal'
import { z } from 'zod'
import { hiddenAssetsOf } from '../chain/asset-claims.ts'
import { Connection } from '../chain/connection.ts'
import type { Group } from '../chain/group.ts'
import { rootOf } from '../chain/parties.ts'
import { successionOf } from '../chain/successors.ts'
import { fail, refuse, unlessOutage, unlessRefused } from '../errors.ts'
import type { ServiceInit } from '../host.ts'
import { safe } from '../text.ts'
import type { Emergency, RecoveryAnswer } from './emergency.ts'

const ANSWERS = z.object({
  format: z.literal('bcos-ts recovery answers 1'),
  answers: z.array(
    z.object({
      group: z.number(),
      account: z.string(),
      asset: z.string(),
      answer: z.string().regex(/^0x(?:[\da-f]{2})+$/),
    }),
  ),
})

/** Parses the file with an auditor's answers to recovery requests. Throws `SERVICE_INVALID_REQUEST` if it has another format. */
export function answersIn(text: string, file: string): readonly RecoveryAnswer[] {
  try {
    return ANSWERS.parse(JSON.parse(text)).answers
  } catch {
    return fail('SERVICE_INVALID_REQUEST', safe(`${file} is no file of "bcos-ts account answer"`))
  }
}

/**
 * Returns the viewing key that is needed to move the hidden money of a retired account. If the folder lacks it, this
 * recovers the account with the auditor's answer, or else requests such an answer on the chain. `undefined` means that
 * no money can be moved now. `retired` sends transactions in the name of the retired account.
 */
export async function viewingKeyOfRetired(
  emergency: Emergency,
  group: Group,
  asset: string,
  retired: SigningAccount,
): Promise<Uint8Array | undefined> {
  const address = `0x${retired.address}`
  const found = await readAccount(group.hidden, asset, address).catch(unlessRefused)
  if (found === undefined) return undefined
  const known = group.keys.viewingKeys().get(toHex(found.viewingKey))
  if (known !== undefined) return known
  // An account whose encrypted balances are all zero bytes was never used, and needs no recovery. That is common, because a
  // member opens its account in every hidden asset.
  if ([...found.balance, ...found.pending].every((byte) => byte === 0)) return undefined
  const block = found.payments > 0n ? undefined : await takenOverIn(group, asset, address)
  if (block !== undefined) {
    const text = `the hidden asset ${asset} of ${address} was taken over in block ${block}; without its viewing key, nobody has checked for a rest`
    return emergency.report(group, text).then(() => undefined)
  }
  const viewingKey = await group.keys.firstViewingKey()
  const contract = group.contract(retired, HIDDEN_ASSET_ADDRESS)
  const wallet = new HiddenWallet({ contract, asset, viewingKey })
  const { answer } =
    emergency.parts.answers?.find(
      (one) => one.group === group.number && one.account === address && one.asset === asset,
    ) ?? {}
  const lack = `the account has another viewing key in ${asset}; copy its file into ${group.folder}/keys`
  try {
    if (answer !== undefined) return await wallet.recover(fromHex(answer)).then(() => viewingKey)
    await releaseEndedOffers(contract, asset, group.nowMs())
    await wallet.requestRecovery()
  } catch (error) {
    unlessOutage(error)
    refuse('forOperator', { message: `${lack}. A recovery without it fails: ${messageOf(error)}` })
  }
  emergency.announcedKey = to0x(publicViewingKey(viewingKey))
  await emergency.leave(
    group,
    `the hidden asset ${asset} of ${address}: ${lack}, or ask its auditor`,
  )
  return undefined
}

/**
 * Returns the block in which a successor has already taken over the whole hidden balance of the retired account
 * `owner`, or `undefined`. Such a take-over shows as the account's last payment, which goes to a successor and is
 * signed by that successor.
 */
async function takenOverIn(
  group: Group,
  asset: string,
  owner: string,
): Promise<number | undefined> {
  const { client, hidden } = group
  const { openOffers = [] } = (await findSettlementAccount(hidden, asset, owner)) ?? {}
  const { count = 0n } = (await countRecords(hidden, asset, owner).catch(unlessOutage)) ?? {}
  if (count === 0n || openOffers.length > 0) return undefined
  const { from, to, blockNumber } = (await readRecord(hidden, { asset, owner }, Number(count) - 1))
    .record
  const [own, other] = [await successionOf(group, owner), await successionOf(group, to)]
  if (from !== owner || to === owner || own.at(-1) !== other.at(-1)) return undefined
  const filter = { from, to, fromBlock: blockNumber, toBlock: blockNumber, limit: 1000 }
  const { items } = await fullPage(client.index.transfers, {
    ...filter,
    token: `0x${hidden.address}`,
  })
  return items.length > 0 && items.every(({ sender }) => sender === to) ? blockNumber : undefined
}

/** Tells the user how to get the auditor's answer to the requests of {@link viewingKeyOfRetired}. */
export async function requestText(emergency: Emergency, key: string): Promise<string> {
  const { name } = await emergency.self()
  return safe(
    `call the regulator, and read this command to it: "bcos-ts account answer ${name} ${key}". It sends you a file. Continue with "bcos-ts account replace --answer FILE", and add --all or the old address`,
  )
}

/**
 * The result of an auditor's `account answer` command: the accounts whose recovery requests it has answered (`done`),
 * and those it could not (`left`).
 */
export interface Answered {
  /** The content of the file that the auditor sends to the requesting member. `undefined` if no recovery request was answered. */
  readonly text: string | undefined
  readonly done: readonly string[]
  readonly left: readonly string[]
}

/**
 * Run by an auditor: answers the recovery requests of all retired accounts of `member` that name `key` as their new
 * viewing key. It sends no transaction. Throws `SERVICE_NOT_FOUND` if there is no such request.
 */
export async function answerRecoveries(
  init: ServiceInit,
  member: string,
  key: string,
): Promise<Answered> {
  if (!/^0x0[23][\da-f]{64}$/i.test(key))
    fail(
      'SERVICE_INVALID_REQUEST',
      'key: it has 0x and 66 hexadecimal digits, as the member reads it to you',
    )
  const connection = new Connection(init, 'http')
  const newKey = fromHex(key)
  const answers: RecoveryAnswer[] = []
  const [done, left]: readonly [string[], string[]] = [[], []]
  const answerIn = async (group: Group, name: string): Promise<void> => {
    for await (const place of requestsOf(group, member, newKey)) {
      const what = `${name}: the hidden asset ${place.asset} of ${place.account}`
      try {
        const answer = await answerFor(group, place, newKey)
        answers.push({ group: group.number, ...place, answer })
        done.push(safe(what))
      } catch (error) {
        if (!isBcosError(error)) throw error
        left.push(safe(`${what}: ${error.message}`))
      }
    }
  }
  try {
    for (const { number, name } of await connection.hostedGroups())
      await answerIn(await connection.group(number), name)
  } finally {
    await connection.close()
  }
  if (done.length + left.length === 0)
    refuse('notFoundForOperator', {
      message: safe(
        `no account of ${member} waits for this key. Compare it with the member, which must run "bcos-ts account replace" first`,
      ),
    })
  const content = { format: ANSWERS.shape.format.value, answers }
  const text = answers.length === 0 ? undefined : `${JSON.stringify(content, undefined, 2)}\n`
  return { text, done, left }
}

type Place = Pick<RecoveryAnswer, 'account' | 'asset'>

async function* requestsOf(
  group: Group,
  member: string,
  newKey: Uint8Array,
): AsyncGenerator<Place> {
  const named = await group.parties.member(member)
  const addresses = named.accounts.flatMap((one) => (one.group === group.number ? one.address : []))
  for (const account of new Set(addresses)) {
    // Answer only if the chain shows the account as retired, and the requesting member as its owner. That the member has
    // registered the address proves nothing: it can register any address, even one whose key it has stolen.
    const { owner, isRetired } = (await ownershipOf(group.client, account)) ?? {}
    if (isRetired !== true || owner !== rootOf(named)) continue
    for (const asset of await hiddenAssetsOf(group, account)) {
      const found = await findSettlementAccount(group.hidden, asset, account).catch(unlessRefused)
      if (found !== undefined && equalBytes(found.nextKey, newKey)) yield { account, asset }
    }
  }
}

async function answerFor(
  { hidden, keys }: Group,
  { account: owner, asset }: Place,
  newKey: Uint8Array,
): Promise<string> {
  const auditor = toHex(await readAuditor(hidden, asset))
  const viewingKey =
    keys.viewingKeys().get(auditor) ??
    refuse('forOperator', {
      message: `its auditor has the key 0x${auditor}, which this folder lacks`,
    })
  return to0x(await answerHiddenRecovery(hidden, { asset, owner, newKey, viewingKey }))
}
