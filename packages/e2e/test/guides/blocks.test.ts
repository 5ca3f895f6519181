/** What can be checked without following a page. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { describe, expect, it } from 'vitest'
import { type Block, blocksOf, commandsOf, isLeftOut, PROMPT } from './blocks.ts'
import { ETHEREUM, GUIDES, QUICK_GUIDES, SQL_STORAGE } from './pages.ts'
import { compileSolidity } from './solidity.ts'
import { StatedOutput } from './stated-output.ts'

const COMMENTS: Readonly<Record<string, RegExp>> = {
  ts: /(?:^| +)\/\/.*/gm,
  solidity: /(?:^| +)\/\/.*/gm,
  sql: / +-- .*/g,
}

function shownOn(page: string): readonly unknown[] {
  return blocksOf(page)
    .filter(({ isHidden }) => !isHidden)
    .map(({ language, code, output }) => ({
      language,
      code: code.replaceAll(COMMENTS[language] ?? /(?:^| +)#.*/gm, ''),
      results: code.match(/^ *console\.log\(.*/gm),
      output,
    }))
}

function isAccountedFor(page: string, { language, code, marks }: Block): boolean {
  const test = marks.get('run by')
  if (test !== undefined) return existsSync(join(import.meta.dirname, test))
  if (marks.has('not run:')) return language !== 'ts' && marks.get('not run:') !== ''
  if (language === 'sql') return page === SQL_STORAGE
  if (language === 'text') return PROMPT.test(code)
  return marks.has('file:') || ['sh', 'ts', 'solidity'].includes(language)
}

/** The help of a command line names its command and all its options. */
async function expectInHelp(line: string): Promise<void> {
  const words = line.split(/ +/)
  const [first = '', second = ''] = words
  const hasParts = (await bcosTs([first, '--help'])).out.includes('\nCommands:')
  const command = hasParts ? [first, second] : [first]
  const { out } = await bcosTs([...command, '--help'])
  expect(out, line).toContain(`Usage: bcos-ts ${command.join(' ')} `)
  for (const option of words.filter((word) => word.startsWith('-'))) {
    expect(out, line).toMatch(new RegExp(` ${option}[ ,]`))
  }
}

describe.each(GUIDES)('%s', (page) => {
  const blocks = blocksOf(page)

  it('has the same code in Chinese, apart from comments', () => {
    expect(shownOn(page.replace('docs/', 'docs/zh/'))).toEqual(shownOn(page))
  })

  it('runs every block, or says why not', () => {
    expect(blocks.filter((block) => !isAccountedFor(page, block))).toEqual([])
    const isQuick = ({ marks }: Block): boolean => QUICK_GUIDES.includes(page) && !marks.has('slow')
    const programs = blocks.filter(({ language, isHidden }) => language === 'ts' && !isHidden)
    expect(programs.filter((block) => !isQuick(block))).toEqual([])
  })

  it('has Solidity that compiles, and only existing commands and options in the blocks that it leaves out', async () => {
    // Hardhat compiles that of its guide.
    const sources = blocks.filter(({ language }) => language === 'solidity' && page !== ETHEREUM)
    for (const { code } of sources) await compileSolidity(code)
    for (const command of blocks.filter(isLeftOut).flatMap(commandsOf)) {
      const [, line] = /^(?:npx )?bcos-ts ([^#]*)/.exec(command) ?? []
      if (line !== undefined) await expectInHelp(line)
    }
  })
})

describe('stated output', () => {
  it.each([
    ['a 1\nb', 'a …\nb', true],
    ['a\nb\nc', 'a\n…', true],
    ['0x12 0x12', '0xab… 0xab…', true],
    ['0x12 0x34', '0xab… 0xab…', false],
    ['a 1\nb', 'a …', false],
    ['a', '', false],
    ['ab', 'a.', false],
  ])('%j against %j: %s', (printed, stated, isEqual) => {
    const compare = (): void => new StatedOutput().compare(printed, stated)
    if (isEqual) compare()
    else expect(compare).toThrow('the page states')
  })
})
