/**
 * Finds a text in all groups of the node.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import type { Client } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import { unlessRefused } from '../net/node-errors.ts'
import type { Chain } from './chain.ts'
import { auditOf } from './index-pages.ts'
import type { TextName } from './language.ts'
import { organisationsOf, ownersOf } from './names.ts'
import { linkTo } from './route.ts'

const NUMBER = /^\d{1,10}$/
const HASH = /^(?:0x)?[0-9a-f]{64}$/i
const ADDRESS = /^(?:0x)?[0-9a-f]{40}$/i
/** The most search results of each kind in each group. */
const RESULTS_MAX = 20
const TOKENS_MAX = 200

export interface Found {
  readonly groupId: number
  readonly kind: TextName
  readonly text: string
  readonly link: string
  readonly address?: string
}

/** Searches all groups for a text, the selected group first. A number means a block of the selected group, if that has such a block. */
export async function searchAll(typed: string, chain: Chain): Promise<readonly Found[]> {
  const text = typed.normalize('NFKC').trim()
  const { groupId, groups, height } = chain
  if (NUMBER.test(text) && Number(text) <= height) return [found(groupId, 'block', text)]
  const ids = [groupId, ...groups.filter((id) => id !== groupId)]
  const all = await Promise.all(
    ids.map((id) => searchGroup(text, { ...chain, groupId: id, client: chain.client.group(id) })),
  )
  // Every address exists, also one that has done nothing.
  const isUnused = ADDRESS.test(text) && all.flat().length === 0
  return isUnused ? [found(groupId, 'address', `0x${bareHex(text)}`)] : all.flat()
}

function found(groupId: number, kind: 'block' | 'transaction' | 'address', text: string): Found {
  return { groupId, kind, text, link: linkTo(groupId, kind, text) }
}

async function searchGroup(text: string, chain: Chain): Promise<readonly Found[]> {
  const { client, groupId } = chain
  if (ADDRESS.test(text)) {
    const address = `0x${bareHex(text)}`
    return (await isUsed(client, address)) ? [found(groupId, 'address', address)] : []
  }
  if (HASH.test(text)) {
    const hash = `0x${bareHex(text)}`
    if ((await client.getTransactionByHash(hash)) !== undefined)
      return [found(groupId, 'transaction', hash)]
    const header = await unlessRefused(client.getBlockHeaderByHash(hash))
    return header === undefined ? [] : [found(groupId, 'block', String(header.number))]
  }
  const hasBlock = NUMBER.test(text) && Number(text) <= (await client.getBlockNumber())
  return [...(hasBlock ? [found(groupId, 'block', text)] : []), ...(await searchNames(text, chain))]
}

async function isUsed(client: Client, address: string): Promise<boolean> {
  const [code, ...pages] = await Promise.all([
    client.getCode(address),
    unlessRefused(client.index.transactions({ address, limit: 1 })),
    unlessRefused(client.index.events({ party: address, limit: 1 })),
  ])
  return code.length > 0 || pages.some((page) => page !== undefined && page.items.length > 0)
}

async function searchNames(text: string, chain: Chain): Promise<readonly Found[]> {
  const { client, groupId, names } = chain
  const wanted = foldedName(text)
  const isMatch = (...all: readonly string[]): boolean =>
    all.some((one) => one !== '' && foldedName(one).includes(wanted))
  const entry = (kind: TextName, name: string, page: string, argument: string): Found => ({
    groupId,
    kind,
    text: name,
    link: linkTo(groupId, page, argument),
    ...(ADDRESS.test(argument) && { address: argument }),
  })
  const [contracts, tokens, table] = await Promise.all([
    unlessRefused(client.index.contracts({ name: text, limit: RESULTS_MAX })),
    unlessRefused(client.index.tokens({ limit: TOKENS_MAX, order: 'oldest' })),
    unlessRefused(client.index.rowChanges({ table: text, limit: 1 })),
  ])
  const details = await Promise.all(
    (tokens?.items ?? []).map(async ({ address }) =>
      Object.assign({ address }, await auditOf(client).token(address)),
    ),
  )
  const isInternal = names.groups.some((one) => one.number === groupId && one.isInternal)
  const owners = isInternal ? [] : [...ownersOf(chain)]
  const kinds = [
    names.groups
      .filter(({ number, name }) => number === groupId && isMatch(name))
      .map(({ name }) => entry('group', name, '', '')),
    organisationsOf(names)
      .filter(({ name, displayName }) => !isInternal && isMatch(name, displayName))
      .map(({ name, displayName }) =>
        entry(
          'organisation',
          displayName,
          'audit',
          String(new URLSearchParams({ organisation: name })),
        ),
      ),
    owners
      .filter(([, { label }]) => isMatch(label))
      .map(([address, { label }]) => entry('account', label, 'address', address)),
    (contracts?.items ?? []).map(({ name, address }) =>
      entry('contract', name, 'address', address),
    ),
    details
      .filter(({ name, symbol }) => isMatch(name, symbol))
      .map(({ name, symbol, address }) => entry('token', name || symbol, 'token', address)),
    (table?.items ?? []).map(() => entry('foundTable', text, 'table', text)),
  ]
  return kinds.flatMap((list) => list.slice(0, RESULTS_MAX))
}
