/** Follows a page as its reader does: in order, in an empty project. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { transformWithOxc } from 'vite'
import type { TestContext } from 'vitest'
import { importFromBundle } from '../support/bundle/imports.ts'
import { COMMAND } from '../support/chain-kit.ts'
import { localAddresses, withDefaults } from './addresses.ts'
import { type Block, commandsOf, isLeftOut, PROMPT } from './blocks.ts'
import { type Job, Shell } from './shell.ts'
import { StatedOutput } from './stated-output.ts'

/** Commands that keep running in a terminal of their own, and what they print when they are ready. */
const SERVERS: readonly (readonly [command: RegExp, ready: RegExp])[] = [
  [/^bcos-ts dev/, /Ctrl-C/],
  [/^bcos-ts web(?!.*--(?:add|remove)-user)/, /http:/],
  [/^bcos-ts (?:key-manager|query-server)/, /127\.0\.0\.1:\d+/],
  [/^bcos-ts relay start/, /\n/],
]

/** The result of a program without an output block: the comments after its `console.log`. */
const RESULT_COMMENT = /^ *console\.log\(.*\) \/\/ (.*)$/gm
/** An expression whose bytes stand in its comment, in words of eight digits. */
const BYTES_COMMENT = /^(\w.*\)) (\/\/ (?:[\da-f]{8} )+…)$/gm
const PRINT_BYTES = `console.log(Buffer.from($1).toString('hex').replace(/.{8}/g, (word) => word + ' ')) $2`

const WORKSPACE = join(ROOT, 'packages/e2e/node_modules')

export class Reader {
  readonly shell: Shell
  /** Puts the addresses of this reader into a text. */
  readonly local: (text: string) => string
  readonly #stated = new StatedOutput()
  readonly #isWorkspace: boolean
  #console = 'bcos-ts console'

  /** `modules` is the `node_modules` of the project: by default that of the workspace, with the built packages. */
  static async open(modules = WORKSPACE): Promise<Reader> {
    return new Reader(modules, await localAddresses())
  }

  /** The same, and closes it after the test. */
  static async during({ onTestFinished }: TestContext, modules?: string): Promise<Reader> {
    const reader = await Reader.open(modules)
    onTestFinished(() => reader.shell.close())
    return reader
  }

  private constructor(modules: string, local: (text: string) => string) {
    this.shell = new Shell(['.commands', join(modules, '.bin'), join(ROOT, 'node_modules/.bin')])
    this.local = local
    symlinkSync(modules, join(this.shell.root, 'node_modules'))
    this.#isWorkspace = modules === WORKSPACE
    if (this.#isWorkspace) {
      mkdirSync(join(this.shell.root, '.commands'))
      symlinkSync(COMMAND, join(this.shell.root, '.commands', 'bcos-ts'))
    }
    // Vitest would search the folders above for one.
    this.save('vitest.config.js', 'export default {}')
    this.save('package.json', '{"type":"module"}')
  }

  /** Runs the blocks and compares their output. `perform` may take the place of {@link perform}. */
  async follow(
    blocks: readonly Block[],
    perform = (block: Block): Promise<string> => this.perform(block),
  ): Promise<void> {
    for (const block of blocks.filter((one) => !isLeftOut(one))) {
      try {
        const printed = await perform(block)
        if (block.output !== undefined) this.#stated.compare(printed, this.local(block.output))
      } catch (error) {
        throw new Error(`${block.place} fails`, { cause: error })
      }
    }
  }

  /** Runs or saves one block. Returns its output. */
  async perform(block: Block): Promise<string> {
    const { language, code, marks } = block
    const file = marks.get('file:')
    if (file !== undefined) {
      const old = (): string => readFileSync(join(this.shell.root, file), 'utf8')
      const text = this.local(code)
      this.save(file, language === 'ini' ? withSection(old(), text) : text)
      return ''
    }
    if (language === 'ts') return this.#program(block)
    if (language === 'text' && PROMPT.test(code)) return this.#transcript(code)
    // blocks.test.ts compiles it.
    if (language === 'solidity') return ''
    if (language !== 'sh') throw new Error('it neither runs nor has a reason: see blocks.ts')
    let output = ''
    const commands = commandsOf(block)
    for (const [index, command] of commands.entries()) {
      const isLast = index === commands.length - 1
      output += await this.type(command, isLast ? Number(marks.get('exit code') ?? 0) : 0)
    }
    return output
  }

  save(file: string, text: string): void {
    const path = join(this.shell.root, file)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
  }

  /** Runs a command of the page until it ends or, as a server, is ready. Returns its output. */
  async type(typed: string, exitCode = 0): Promise<string> {
    const command = this.#adapt(typed)
    const [, ready] = SERVERS.find(([server]) => server.test(command)) ?? []
    if (ready === undefined) return this.shell.run(command, { exitCode })
    const job = this.start(typed)
    await job.printed(ready)
    // The lines with `web` are alternatives.
    if (command.startsWith('bcos-ts web')) await job.stop()
    return job.output()
  }

  /** Starts a command of the page in another terminal. */
  start(typed: string): Job {
    return this.shell.start(`exec ${this.#adapt(typed)}`)
  }

  /** Without `npx`, which would ask the registry for a program that it does not find. */
  #adapt(typed: string): string {
    return this.local(withDefaults(typed.replace(/^npx /, '')))
  }

  async #program({ place, code, marks, output }: Block): Promise<string> {
    const shown = code.replaceAll(BYTES_COMMENT, PRINT_BYTES)
    const isTest = marks.has('before test')
    const parts = [marks.get(isTest ? 'before test' : 'before'), shown, marks.get('after')]
    const file = `${place.replaceAll(/\W/g, '-')}${isTest ? '.test' : ''}.js`
    const { code: program } = await transformWithOxc(this.local(parts.join('\n')), 'snippet.ts')
    this.save(file, this.#isWorkspace && !isTest ? importFromBundle(program) : program)
    const printed = await this.shell.run(`${isTest ? 'vitest run' : 'node'} ${file}`)
    if (!isTest && output === undefined) {
      const results = Array.from(shown.matchAll(RESULT_COMMENT), ([, result]) => result)
      this.#stated.compare(printed, this.local(results.join('\n')))
    }
    return printed
  }

  /** One console runs all commands, up to one that needs a value which was printed before. */
  async #transcript(code: string): Promise<string> {
    for (const part of code.split(/^(?=\$ |\[group:\d+\]> .*…)/m)) {
      const lines = part.trimEnd().split('\n')
      if (part.startsWith('$ ')) this.#console = lines.shift()?.slice(2) ?? ''
      if (lines.length === 0) continue
      const commands = lines.filter((line) => PROMPT.test(line))
      const stated = lines.filter((line) => !PROMPT.test(line)).join('\n')
      const printed = await this.shell.run(`${this.#adapt(this.#console)} --keep-going`, {
        input: this.#stated.complete(commands.map((one) => one.replace(PROMPT, '')).join('\n')),
        exitCode: /^error: .*\([A-Z_]+\)$/m.test(stated) ? 1 : 0,
      })
      this.#stated.compare(printed, this.local(stated))
    }
    return ''
  }
}

/** Sets the keys of a section in the text of an INI file, or adds the section. */
function withSection(text: string, section: string): string {
  const [title = '', ...lines] = section.trim().split('\n')
  if (!text.includes(title)) return `${text}\n${section}`
  const start = text.indexOf(title)
  let rest = text.slice(start)
  for (const line of lines) {
    const old = new RegExp(`^ *${line.trim().split('=')[0]}=.*`, 'm')
    rest = old.test(rest)
      ? rest.replace(old, () => line)
      : rest.replace(title, () => `${title}\n${line}`)
  }
  return text.slice(0, start) + rest
}
