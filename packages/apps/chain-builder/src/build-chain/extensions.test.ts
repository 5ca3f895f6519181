import { toHex, utf8 } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { genesisMark, type GenesisParameters } from '@bcos-ts/protocol/internal'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { expect, it } from 'vitest'
import { parseEthereum } from './ethereum.ts'
import { extensionsSection, settingsOfAllianceGroup } from './extensions.ts'

const ACCOUNT = 'ab'.repeat(20)

const sectionOf = (closed?: GenesisParameters['closed']): string =>
  extensionsSection(new Set(['ethereum']), settingsOfAllianceGroup({ closed, ethereumChainId: 7 }))

function markOf(section: string): string | undefined {
  const { genesis } = parseGenesisFile(
    `[consensus]\nnode.0=${'1'.repeat(128)}\n${section}`,
    'genesis',
  )
  return genesisMark(genesis, standardSuite).split('-ethereum-')[1]
}

it('keeps the marks of groups with the extension ethereum, which are in their hashes', () => {
  expect(markOf('[extensions]\nethereum=true\nethereum_chain_id=7')).toBe('7-')
  expect(markOf(sectionOf({ approvals: 'all', members: [ACCOUNT] }))).toBe('7--create2_deployer')
  const accounts = `account.0=${ACCOUNT}:1:0xFE\nslot.0=${ACCOUNT}:0x10:0x2`
  const hash = toHex(standardSuite.hash(utf8(`${ACCOUNT}:1:fe:16=2,;`)))
  expect(markOf(sectionOf() + accounts)).toBe(`7--create2_deployer-accounts-${hash}`)
})

it('takes a long balance only with its unit', () => {
  const balanceOf = (amount: string) =>
    parseEthereum({ ethereum: '7', balance: [`${'ab'.repeat(20)}:${amount}`] }).ethereum
      ?.balances[0]?.[1]
  expect(() => balanceOf('1000000000000000000')).toThrow('may be meant as wei')
  expect(balanceOf('1000000000000000000wei')).toBe(10n ** 18n)
  expect(balanceOf('1000000000000000000.0')).toBe(10n ** 36n)
})
