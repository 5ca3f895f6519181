import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { GENESIS_DEFAULTS, genesisHeader, genesisMark } from '../genesis.ts'
import { parseGenesisFile, withKeys } from '../ini/index.ts'
import { extensionsOf } from './fields.ts'
import { genesisKeysOf, isPlainExtension } from './genesis.ts'
import {
  extensionNames,
  EXTENSIONS,
  extensionsOfNewGroup,
  flagOfExtension,
  optionalExtensions,
} from './table.ts'
import { decodeExtensionProposal, encodeExtensionProposal } from './vote.ts'

const NODE = '1'.repeat(128)
const ACCOUNT = 'ab'.repeat(20)
const pageOf = (path: string): string =>
  readFileSync(new URL(`../../../../../docs/${path}`, import.meta.url), 'utf8')

/** The genesis of a closed group with `ethereum` and these further keys. */
function genesisWith(keys: Readonly<Record<string, string>>) {
  const text = withKeys(`[consensus]\nnode.0=${NODE}\n[tx]\ndirect_calls=true\n`, 'extensions', {
    ethereum: 'true',
    ethereum_chain_id: '7',
    closed_group: 'true',
    'member.0': ACCOUNT,
    ...keys,
  })
  return parseGenesisFile(text, 'genesis').genesis
}

describe('the table of extensions', () => {
  it('has the released rows first, and each row after the one that it needs', () => {
    const names = extensionNames()
    expect(names.join()).toMatch(
      /^ethereum,hidden_transfers,closed_group,direct_calls,hidden_settlement,documents,work_receipts\b/,
    )
    for (const [index, name] of names.entries()) {
      const { needs } = EXTENSIONS[name]
      expect([undefined, ...names.slice(0, index)]).toContain(needs)
    }
  })

  it('gives later rows the value 1, and a revision that earlier agents do not have', () => {
    const later = extensionNames().slice(extensionNames().indexOf('documents') + 1)
    const revisions = later.map((name) => EXTENSIONS[name].allianceRevision)
    expect(later.filter((name) => !isPlainExtension(name))).toEqual([])
    expect(revisions.filter((one) => one <= EXTENSIONS.documents.allianceRevision)).toEqual([])
    expect(revisions).toEqual(revisions.toSorted((a, b) => a - b))
  })

  it('is what the reference says', () => {
    const page = pageOf('protocol/extensions.md')
    const rows = Array.from(
      page.matchAll(/^\| \[`(\w+)`\]\S+ \| `(\w+)`.*? \| (.*?) \| (.*?)\s*\|$/gm),
    )
    expect(rows.map(([, name, key]) => [name, key])).toEqual(
      extensionNames().map((name) => [name, EXTENSIONS[name].key]),
    )
    for (const [index, name] of extensionNames().entries()) {
      const { value, needs } = EXTENSIONS[name]
      const [shownValue, shownNeeds] = rows[index]!.slice(3).map(
        (cell) => /^`(\w+)`/.exec(cell)?.[1],
      )
      expect([shownValue, shownNeeds]).toEqual([
        typeof value === 'string' ? value : undefined,
        needs,
      ])
    }
    for (const name of optionalExtensions()) expect(page).toContain(`\`${flagOfExtension(name)}\``)
    for (const key of Object.keys(genesisKeysOf(new Set(extensionNames()))))
      expect(pageOf('reference/configuration.md')).toContain(`\`extensions.${key}\``)
  })
})

describe('a genesis', () => {
  it.each(extensionNames())('has %s when its file was written for it', (name) => {
    const extensions = extensionsOfNewGroup(['ethereum', 'closed_group', name])
    const genesis = genesisWith(genesisKeysOf(extensions))
    expect(extensionsOf(genesis)).toEqual(extensions)
    expect(() => genesisHeader(genesis)).not.toThrow()
  })

  it('keeps the mark of the first six extensions, which is in its hash', () => {
    const keys = genesisKeysOf(new Set(['hidden_transfers', 'hidden_settlement', 'documents']))
    const members = `majority;${'0'.repeat(40)};${ACCOUNT}:sealer:${NODE}`
    expect(genesisMark(genesisWith(keys)).split('-300000000-3-')[1]).toBe(
      `hidden_transfers-hidden_assets_v2-closed_group-${members}-hidden_settlement-documents-ethereum-7--direct_calls`,
    )
  })

  it('refuses an extension without the one that it needs, or without its settings', () => {
    const plain = { ...GENESIS_DEFAULTS, groupId: 1, sealers: [NODE], epochSealerCount: 1 }
    expect(() => genesisHeader({ ...plain, extensions: ['documents'] })).toThrow(
      'closed_group=true',
    )
    expect(() => genesisHeader({ ...plain, extensions: ['ethereum'] })).toThrow('field of its own')
  })
})

describe('a proposal', () => {
  const ethereum = 'ethereum=7 in a block from 0 to 9'

  it.each(['', ', with direct_calls', ', with direct_calls, with work_receipts'])(
    'keeps the signed text that ends with "%s"',
    (end) => {
      expect(encodeExtensionProposal(decodeExtensionProposal(ethereum + end)!)).toBe(ethereum + end)
    },
  )

  it.each([
    `${ethereum}, with documents`,
    `${ethereum}, with direct_calls, with direct_calls`,
    `${ethereum}, with work_receipts, with direct_calls`,
    `${ethereum}, with unknown`,
    'documents=1 in a block from 0 to 9, with direct_calls',
    'documents=2 in a block from 0 to 9',
  ])('is not "%s"', (text) => {
    expect(decodeExtensionProposal(text)).toBeUndefined()
  })
})
