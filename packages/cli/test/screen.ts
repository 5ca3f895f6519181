import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { Terminal } from '@bcos-ts/shell/internal'
import { main } from '../src/index.ts'

export interface Typing {
  readonly url: string
  /** Where accounts, contracts and what the console remembers lie. */
  readonly folder: string
  readonly options?: readonly string[]
}

export interface Typed {
  readonly exitCode: number
  /** All that the screen has shown. */
  readonly shown: string
  readonly state: string
}

/** Works with the console at a terminal: types keys when the screen shows what is waited for. */
export async function typeAt(
  { url, folder, options = [] }: Typing,
  steps: readonly (readonly [shown: string | RegExp, keys: string])[],
): Promise<Typed> {
  const input = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => {} })
  const screen = Object.assign(new PassThrough(), { isTTY: true, columns: 200, rows: 50 })
  let shown = ''
  screen.setEncoding('utf8')
  screen.on('data', (chunk: string) => {
    shown += chunk
  })
  const terminal = new Terminal({ input, output: screen, errors: screen, hasColors: false })
  const state = join(folder, 'state')
  const places = ['--accounts', join(folder, 'account'), '--contracts', join(folder, 'contracts')]
  const ended = main(['console', '--url', url, '--state', state, ...places, ...options], terminal)
  let from = 0
  for (const [wanted, keys] of steps) {
    await until(`the screen shows ${String(wanted)}: ${shown}`, HANG_MS, () => {
      const at = shown.slice(from).search(wanted)
      if (at === -1) return false
      from += at + 1
      return true
    })
    for (const key of keys) input.write(key)
  }
  return { exitCode: await ended, shown, state }
}
