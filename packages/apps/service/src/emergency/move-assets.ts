/**
 * Moves all assets of retired accounts to their successors, and revokes the token allowances that the retired keys have
 * granted.
 * @module
 */
import { fromHex, isBcosError, messageOf, until } from '@bcos-ts/common/internal'
import { HIDDEN_ASSET_ADDRESS, HiddenWallet } from '@bcos-ts/privacy'
import { checkAuditor, findHiddenDecimals, takeOverHidden } from '@bcos-ts/privacy/internal'
import { acceptOwner, accountOfSuccessor, type SigningAccount, tokenDetails } from '@bcos-ts/sdk'
import { endAllowances, type Move, takeOverTokens } from '@bcos-ts/sdk/internal'
import { amountText, moneyText } from '../chain/amounts.ts'
import { hiddenAssetsOf } from '../chain/asset-claims.ts'
import type { Group } from '../chain/group.ts'
import { assertAuditorIsAccepted } from '../chain/money.ts'
import { isAddress } from '../chain/parties.ts'
import { shippedAssetAt } from '../chain/shipped-assets.ts'
import { successionOf } from '../chain/successors.ts'
import { ServiceError, unlessOutage } from '../errors.ts'
import { invoiceContracts } from '../invoices/claims.ts'
import { safe } from '../text.ts'
import type { Emergency } from './emergency.ts'
import { requestText, viewingKeyOfRetired } from './lost-viewing-keys.ts'

const INDEX_MS = 120_000

/** Moves the assets of these retired accounts. An asset that cannot move does not stop the others, and the call can be repeated. */
export async function moveAssets(
  emergency: Emergency,
  addresses: ReadonlySet<string>,
): Promise<void> {
  const inherited: (readonly [Group, retired: string, successor: SigningAccount])[] = []
  for (const group of await emergency.groups()) {
    for (const address of (await group.parties.ownAddresses()).filter((one) =>
      addresses.has(one),
    )) {
      const successor = await successorOf(emergency, group, address)
      if (successor !== undefined) inherited.push([group, address, successor])
    }
  }
  // Move public tokens first, because a thief may have granted itself an allowance to take them. Revoke the allowances last,
  // because anybody can fake large numbers of them, which would delay the other steps.
  for (const move of [withIndex(takeOverTokens), moveHidden, withIndex(endAllowances)])
    for (const [group, retired, successor] of inherited)
      await emergency.attempt(group, `the assets of ${retired}`, () =>
        move(emergency, group, retired, successor),
      )
  if (emergency.announcedKey !== undefined)
    emergency.left.push(await requestText(emergency, emergency.announcedKey))
}

async function successorOf(
  emergency: Emergency,
  group: Group,
  address: string,
): Promise<SigningAccount | undefined> {
  const last = (await successionOf(group, address)).slice(1).at(-1)
  const account = last === undefined ? undefined : await group.keys.accountAt(last, group.suite)
  if (account === undefined) {
    const reason =
      last === undefined
        ? 'it has no successor in this group, so only its own key can move them'
        : `this folder lacks the key of its successor. In the console: loadAccount ${last}; takeOverAssets ${address}; and takeOverHidden for each hidden asset`
    await emergency.leave(group, `the assets of ${address}: ${reason}`)
    return undefined
  }
  // Before moving assets to the successor, register it and make this member its owner. Only an owner can replace an account,
  // so the assets would otherwise be lost if the successor's key is lost too.
  const request = { account: account.address, group: group.number, label: undefined }
  const what = `the assets of ${address}, because its successor ${last} cannot write. Where gas has a price, send it coins first`
  const mayWrite = await emergency.attempt(group, what, async () => {
    const { owner } = await emergency.connection.init.host.register(request)
    if (owner !== undefined) await acceptOwner({ client: group.client, account }, owner)
  })
  return mayWrite ? account : undefined
}

/**
 * Wraps a step that looks up a retired account's tokens or allowances in the node's index. The wrapper waits until the
 * index is current, runs the step, and reports each result to the user.
 */
const withIndex =
  (run: typeof takeOverTokens): typeof moveHidden =>
  async (emergency, group, retired, successor) => {
    const [{ client }, { confirm, onProgress: show }] = [group, emergency.parts]
    const height = await client.getBlockNumber()
    const error = () =>
      new ServiceError(
        'SERVICE_UNAVAILABLE',
        `the index has not reached block ${height}; repeat the command`,
      )
    await until(
      { periodMs: 100, timers: emergency.connection.timers, limit: { ms: INDEX_MS, error } },
      async () => (await client.index.status()).indexedBlock >= height,
    )
    const user = { client, account: accountOfSuccessor(successor, retired) }
    for (const move of await run(user, {
      to: successor.address,
      tokens: [],
      isKnown: (token) => isShipped(group, token),
      confirm,
      show,
    })) {
      const what = `${await textOf(group, move)} of ${retired}`
      if (move.problem !== undefined) await emergency.leave(group, `${what}: ${move.problem}`)
      else
        await emergency.report(group, `${move.spender === undefined ? 'moved' : 'ended'} ${what}`)
    }
  }

/**
 * Whether a token is one of the contracts that ship with this package: a public asset or an invoice contract. If that
 * cannot be read, the answer is false, so that the user is asked before the token is called.
 */
async function isShipped(group: Group, token: string): Promise<boolean> {
  try {
    return (
      (await shippedAssetAt(group, token)) !== undefined ||
      (await invoiceContracts(group)).includes(token)
    )
  } catch (error) {
    if (!isBcosError(error)) throw error
    return false
  }
}

async function textOf(group: Group, { token, tokenId, amount, spender }: Move): Promise<string> {
  if (spender !== undefined) return `the allowance for ${spender} in ${token}`
  if (tokenId !== undefined) return `number ${tokenId} in ${token}`
  if (amount === 'unknown') return token
  if (!isAddress(token) || !(await isShipped(group, token)))
    return `${amount} smallest units in ${token}`
  const name = await group.read(token, 'name()', 'string')
  return moneyText(amountText(amount, await tokenDetails(group.client, token)), name)
}

async function holdsMoney(wallet: HiddenWallet): Promise<boolean> {
  const { available, pending, locked = 0n } = await wallet.balance()
  return available + pending + locked > 0n
}

async function moveHidden(
  emergency: Emergency,
  group: Group,
  retired: string,
  successor: SigningAccount,
): Promise<void> {
  const side = (account: SigningAccount, viewingKey: Uint8Array) => ({
    contract: group.contract(account, HIDDEN_ASSET_ADDRESS),
    viewingKey,
  })
  const inherited = accountOfSuccessor(successor, retired)
  for (const asset of await hiddenAssetsOf(group, retired)) {
    emergency.parts.onProgress(safe(`moving ${asset} of ${retired}`))
    try {
      const oldKey = await viewingKeyOfRetired(emergency, group, asset, inherited)
      if (oldKey === undefined) continue
      const old = side(inherited, oldKey)
      // The move is a payment, and shows the whole balance to the auditor. The money is safe meanwhile, because a
      // retired key cannot spend it.
      const { auditor, notice } = await checkAuditor(group.hidden, asset)
      if (notice !== undefined && (await holdsMoney(new HiddenWallet({ ...old, asset }))))
        assertAuditorIsAccepted({ group }, { asset: `hidden:${asset}`, auditor, notice })
      const { moved, locked } = await takeOverHidden(
        asset,
        { ...old, auditor: auditor === undefined ? undefined : fromHex(auditor) },
        side(successor, await group.open(asset, successor)),
      )
      const decimals = await findHiddenDecimals(group.hidden, asset)
      const money = (units: bigint) =>
        decimals === undefined
          ? `${units} smallest units of ${asset} of ${retired}`
          : `${moneyText(amountText(units, { decimals }), asset)} of ${retired}`
      if (moved > 0n) await emergency.report(group, `moved ${money(moved)}`)
      if (locked !== undefined)
        await emergency.leave(group, `${money(locked)} is in open offers, until they expire`)
    } catch (error) {
      unlessOutage(error)
      await emergency.leave(group, `the hidden asset ${asset} of ${retired}: ${messageOf(error)}`)
    }
  }
}
