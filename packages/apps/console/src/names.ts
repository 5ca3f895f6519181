/**
 * Replaces the names of groups, members and assets in the arguments of a command, in any letter case.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { everyItem, type NativeContract, ownershipOf } from '@bcos-ts/sdk'
import { presentLabel } from '@bcos-ts/sdk/internal'
import { foldedName, type Organisation } from '@bcos-ts/sdk/internal/audit'
import type { Arguments } from './arguments.ts'
import { readOnly } from './commands/hidden-shared.ts'
import { ArgumentError } from './errors.ts'
import { formOf } from './forms.ts'
import type { CallForm, ParameterKind } from './parameter.ts'
import type { Session } from './session.ts'

const MAIN = 'main'
const ACCOUNTS_MAX = 100
const ACCOUNTS_SHOWN = 5
const TOKENS_MAX = 5000

interface Lookup {
  readonly session: Session
  /** The asset that the command has named before this argument. */
  readonly asset: string | undefined
  readonly fail: (reason: string) => never
}

type Resolver = (text: string, lookup: Lookup) => Promise<string>

const RESOLVERS: Readonly<Partial<Record<ParameterKind, Resolver>>> = {
  group: (text, { session }) => session.resolveGroup(text),
  member: async (text, lookup) => ownAccountOf(await memberNamed(text, lookup)),
  address: accountNamed,
  asset: assetNamed,
}

/** Says what each name stands for, unless that is a group. Throws `CONSOLE_ARGUMENT` and `CLI_USAGE`. */
export async function resolveNames(
  session: Session,
  command: CallForm,
  args: Arguments,
): Promise<Arguments> {
  const values = new Map<string, string>()
  let asset: string | undefined
  for (const { name, kind } of command.parameters) {
    const [text, resolve] = [args.optional(name), RESOLVERS[kind]]
    if (text === undefined || resolve === undefined) continue
    if (kind !== 'asset' && formOf(kind).read(text) !== undefined) continue
    const fail = (reason: string): never => {
      throw new ArgumentError(command.name, name, reason)
    }
    const value = await resolve(text, { session, asset, fail })
    if (kind === 'asset') asset ??= value
    if (kind !== 'group' && value !== text) session.say(`${text} is ${value}`)
    values.set(name, value)
  }
  return args.with(values)
}

/** Only the fixed names count, because a member can change its display name. */
export async function memberNamed(
  text: string,
  { session, fail }: Omit<Lookup, 'asset'>,
): Promise<Organisation> {
  const all = await session.organisations()
  const remedy =
    all.length === 0
      ? 'names need the folder of an organisation whose agent runs'
      : `there are ${all.map(({ name }) => name).join(', ')}`
  const found = all.find(({ name }) => foldedName(name) === foldedName(text))
  return found ?? fail(`"${text}" is no member; ${remedy}`)
}

/** The account of its present root key. */
export function ownAccountOf({ accounts }: Organisation): string {
  return accounts.findLast(({ group }) => group === undefined)?.address ?? ''
}

/** `MEMBER` or `MEMBER/LABEL`. Money may follow, so it means only an account that the member has chosen, and only one. */
async function accountNamed(text: string, lookup: Lookup): Promise<string> {
  const { session, asset, fail } = lookup
  const [name = '', ...rest] = text.split('/')
  const member = await memberNamed(name, lookup)
  const all = member.accounts.filter(({ group }) => group === session.groupId)
  // Until a member has chosen its main account, the user of its console means the signing key by its name.
  const hasMain = all.some((one) => presentLabel(one) === MAIN)
  const signer = hasMain || rest.length > 0 ? undefined : `0x${(await session.signer()).address}`
  const labelOf = (one: Organisation['accounts'][number]): string | undefined =>
    one.address === signer ? MAIN : presentLabel(one)
  const wanted = foldedName(rest.join('/'))
  const named = all.filter((one) =>
    wanted === '' ? labelOf(one) !== undefined : labelOf(one) === wanted,
  )
  const usable = named.length > ACCOUNTS_MAX ? named : await usableOf(named, lookup)
  const [first, second] = usable
  const place = asset === undefined ? `group ${session.groupId}` : asset
  if (first === undefined)
    return fail(
      `${text} has no account in ${place} that it has labelled; give an address, or let it run: bcos-ts account register ADDRESS --label ${wanted || MAIN}`,
    )
  if (second === undefined)
    return labelOf(first) === (wanted || MAIN)
      ? first.address
      : fail(`${text} has no main account in ${place}, but ${member.name}/${first.label}`)
  const shown = usable
    .slice(0, ACCOUNTS_SHOWN)
    .map(({ address, label }) => (label === undefined ? address : `${address} (${label})`))
  return fail(
    `${text} has ${usable.length} accounts in ${place}, such as ${shown.join(', ')}; give an address, or ${member.name}/LABEL`,
  )
}

/** Those that are not retired, and that are open in the asset of the command. */
async function usableOf(
  accounts: Organisation['accounts'],
  { session, asset }: Lookup,
): Promise<Organisation['accounts']> {
  const reader = asset === undefined ? undefined : await readOnly(session)
  const usable: Organisation['accounts'][number][] = []
  for (const account of accounts) {
    if ((await ownershipOf(session.client, account.address))?.isRetired === true) continue
    const values = [asset ?? '', account.address]
    if (reader === undefined || (await succeeds(reader, 'accountOf(string,address)', values)))
      usable.push(account)
  }
  return usable
}

/** The chain tells letter cases apart, so an asset with exactly this name comes first. The command explains an unknown one. */
async function assetNamed(text: string, { session, fail }: Lookup): Promise<string> {
  const reader = await readOnly(session).catch((error: unknown) => {
    if (!isBcosError(error, 'CONSOLE_STATE')) throw error
  })
  if (reader === undefined) return text
  if (await succeeds(reader, HiddenSignature.assetOf, [text])) {
    for (const other of new Set([text.toLowerCase(), text.toUpperCase()]))
      if (other !== text && (await succeeds(reader, HiddenSignature.assetOf, [other])))
        session.say(`Warning: ${text} and ${other} are different assets. This uses ${text}.`)
    return text
  }
  const similar = (await indexedAssets(session)).filter(
    (one) => one.toLowerCase() === text.toLowerCase(),
  )
  const found: string[] = []
  // The index lists an asset only after its first payment.
  for (const name of new Set([text.toLowerCase(), text.toUpperCase(), ...similar]))
    if (await succeeds(reader, HiddenSignature.assetOf, [name])) found.push(name)
  if (found.length > 1) return fail(`there are the assets ${found.join(' and ')}; name one exactly`)
  return found[0] ?? text
}

async function indexedAssets({ client }: Session): Promise<readonly string[]> {
  const names: string[] = []
  try {
    let left = TOKENS_MAX
    for await (const { asset } of everyItem(client.index.tokens, {})) {
      if (asset !== undefined) names.push(asset)
      if (--left === 0) break
    }
  } catch (error) {
    // The node has no index.
    if (!isBcosError(error, 'SDK_RPC_ERROR')) throw error
  }
  return names
}

async function succeeds(
  reader: NativeContract,
  signature: string,
  values: readonly string[],
): Promise<boolean> {
  try {
    await reader.read({ signature, values, outputs: [] })
    return true
  } catch (error) {
    if (!isBcosError(error, 'SDK_CALL_FAILED')) throw error
    return false
  }
}
