/**
 * Types the commands of the guide "When something is lost" as the page has them, and compares the output that it states.
 * @module
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { type Block, blocksOf, commandsOf } from '../../../guides/blocks.ts'
import { StatedOutput } from '../../../guides/stated-output.ts'
import { type Machine, SITE } from '../machine.ts'

const PAGE = 'docs/guides/when-something-is-lost.md'
const LINES = readFileSync(join(ROOT, PAGE), 'utf8').split('\n')
const BLOCKS = blocksOf(PAGE).filter(({ language }) => language === 'sh')
const stated = new StatedOutput()
const typed = new Set<Block>()

const headingOf = ({ place }: Block): string | undefined =>
  LINES.slice(0, Number(place.split(':')[1]))
    .findLast((line) => line.startsWith('## '))
    ?.slice(3)

/** The names and places of the guide, as this alliance has them. */
const localised = (text: string): string =>
  text
    .replaceAll('bank-b', 'home')
    .replaceAll('bank-a', 'rival')
    .replaceAll('10.0.0.7', '127.0.0.1')
    .replaceAll('/mnt/backups', join(SITE, 'backups'))

/** The commands of one block, which a person types on one machine. */
export class Typed {
  readonly #block: Block

  /** `index` counts the blocks below the heading. */
  constructor(heading: string, index = 0) {
    const block = BLOCKS.filter((one) => headingOf(one) === heading)[index]
    if (block === undefined) throw new Error(`the guide has no block ${index} in "${heading}"`)
    this.#block = block
    typed.add(block)
  }

  get lines(): readonly string[] {
    return commandsOf(this.#block).map((line) =>
      localised(stated.complete(line)).replace(/^bcos-ts /, ''),
    )
  }

  /** `more` has the options that stand for a prompt, and for a machine of its own. Resolves with the last output. */
  async at(machine: Machine, { more = '', code = 0 } = {}): Promise<string> {
    let text = ''
    for (const line of this.lines) {
      const program = await machine.run(`${line} ${more}`)
      if (program.code !== code)
        throw new Error(`"${line}" exits with ${program.code}: ${program.text}`)
      text = program.text
    }
    this.#compare(machine, text)
    return text
  }

  /** A terminal overwrites the lines of progress, so the page leaves them out. */
  #compare({ disk }: Machine, printed: string): void {
    const { output } = this.#block
    if (output === undefined) return
    const lines = localised(output)
      .split('\n')
      .filter((line) => line !== '' && line !== '…')
    stated.compare(
      printed.replaceAll(`${disk}/`, ''),
      ['', ...lines.map((one) => `${one}\n`), ''].join('…\n'),
    )
  }
}

/** The places of the blocks that no scene has typed. */
export const untyped = (): readonly string[] =>
  BLOCKS.filter((one) => !typed.has(one)).map(({ place }) => place)
