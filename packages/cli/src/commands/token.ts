import { join } from 'node:path'
import { readNodeFolder } from '@bcos-ts/node/internal'
import { isOrganisation, resolveGroup } from '@bcos-ts/provision/internal/organisation'
import { nodeFolderOf } from '@bcos-ts/provision/organisation'
import {
  lintRights,
  GROUPS_FORM,
  METHODS_FORM,
  parseGroups,
  parseMethods,
  type TokenEntry,
  TokenFolder,
} from '@bcos-ts/rpc/internal'
import { tableOf, UsageError, utcTime, wholeNumber } from '@bcos-ts/shell/internal'
import { organisationOf } from '../organisation-of.ts'
import type { CommandContext } from './context.ts'

interface CreateOptions {
  readonly methods: string
  readonly groups: string
  readonly rate?: string
  readonly expires?: string
}

const FOLDER = ['<folder>', 'folder of a node or of an organisation'] as const
const UNIT_MS: Readonly<Record<string, number>> = {
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
}

export function addToken({ program, terminal, clock }: CommandContext): void {
  const token = program.command('token')
  token
    .command('create')
    .description('print a new token; the node keeps only its hash')
    .argument(...FOLDER)
    .argument('<name>', 'small letters, digits and hyphens')
    .option('--methods <list>', METHODS_FORM, 'read,send')
    .option('--groups <list>', `${GROUPS_FORM}; in an alliance also names`, 'all')
    .option('--rate <number>', 'requests per second (default: no limit)')
    .option('--expires <time>', 'lifetime, such as 90d, 12h, 30m or 10s (default: never)')
    .action(async (folder: string, name: string, options: CreateOptions) => {
      const groups = await numbersOf(folder, options.groups)
      const entry = { name, ...rightsOf({ ...options, groups }, clock.nowMs()) }
      assertHasRules(folder)
      terminal.print(tokensIn(folder).create(entry))
      for (const warning of lintRights(entry)) terminal.say(`warning: ${warning}`)
    })
  token
    .command('list')
    .description('show the tokens and their rights')
    .argument(...FOLDER)
    .action((folder: string) => {
      const entries = tokensIn(folder).list()
      const rows = entries.map((entry) => rowOf(entry, clock.nowMs()))
      const head = ['name', 'methods', 'groups', 'rate', 'expires']
      terminal.print(rows.length === 0 ? 'There are no tokens.' : tableOf(terminal, head, rows))
    })
  token
    .command('revoke')
    .description('end a token, with its open connections and subscriptions')
    .argument(...FOLDER)
    .argument('<name>', 'name of the token')
    .action((folder: string, name: string) => {
      tokensIn(folder).revoke(name)
      terminal.print(`${name} is revoked.`)
    })
}

/** A list of groups, with numbers in place of their names. */
async function numbersOf(place: string, list: string): Promise<string> {
  const folder = organisationOf(place)
  if (folder === undefined || parseGroups(list) !== undefined) return list
  const items = list.split(/[\s,，]+/).filter((item) => item !== '')
  return (await Promise.all(items.map((item) => resolveGroup(folder, item, '--groups')))).join(',')
}

const nodeIn = (place: string) => readNodeFolder(join(nodeFolderOf(place), 'config.ini'))
const tokensIn = (place: string): TokenFolder => new TokenFolder(nodeIn(place).folder)

/**
 * Throws `CLI_USAGE` for a node without rules of access. It serves every client without a login, so the holder of a token could escape the
 * token's limits by not sending it.
 */
function assertHasRules(place: string): void {
  const { rpc, file } = nodeIn(place).config
  if (rpc.access !== undefined) return
  const remedy = isOrganisation(place)
    ? `Run "bcos-ts close-ports ${place}"`
    : `Set anonymous_methods=none in [rpc] of ${file}`
  throw new UsageError(
    place,
    `this node serves every client without a login, so a token would limit nobody. ${remedy}, and restart the node`,
  )
}

function rightsOf(options: CreateOptions, nowMs: number): Omit<TokenEntry, 'name'> {
  const [methods, groups] = [parseMethods(options.methods), parseGroups(options.groups)]
  if (methods === undefined) throw new UsageError('--methods', `give ${METHODS_FORM}`)
  if (groups === undefined) throw new UsageError('--groups', `give ${GROUPS_FORM}`)
  const rate = options.rate === undefined ? undefined : wholeNumber('--rate', options.rate)
  if (options.expires === undefined) return { methods, ...groups, rate }
  const [, count, unit = ''] = /^([1-9]\d{0,5})([smhd])$/.exec(options.expires) ?? []
  const unitMs = UNIT_MS[unit]
  if (unitMs === undefined) throw new UsageError('--expires', 'give a time such as 90d, 12h or 30m')
  return {
    methods,
    ...groups,
    rate,
    expires: new Date(nowMs + Number(count) * unitMs).toISOString(),
  }
}

function rowOf({ name, methods, groups, rate, expires }: TokenEntry, nowMs: number): string[] {
  const endMs = Date.parse(expires ?? '')
  return [
    name,
    methods.join(',') || 'none',
    groups?.join(',') ?? 'all',
    rate === undefined ? 'no limit' : `${rate}/s`,
    expires === undefined ? 'never' : `${utcTime(endMs)}${endMs <= nowMs ? ' (expired)' : ''}`,
  ]
}
