import { PassThrough } from 'node:stream'
import { Terminal } from '@bcos-ts/shell/internal'
import { expect, it } from 'vitest'
import { chooseBackups } from '../src/commands/alliance/backup-question.ts'

/** A person types one of the lines at each question. Without lines, only the input is a terminal, as in a script. */
function answer(...lines: string[]) {
  const input = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => {} })
  const output = Object.assign(new PassThrough(), { isTTY: lines.length > 0, columns: 400 })
  output.setEncoding('utf8').on('data', (piece: string) => {
    if (piece.includes('or "without backups"')) setImmediate(() => input.write(lines.shift() ?? ''))
  })
  return chooseBackups({}, new Terminal({ input, output, errors: output, hasColors: false }))
}

it('asks a person until it has a destination', async () => {
  expect(await answer('\r', 'yes\r', 'no\r', '~/backups\r', '/mnt/backups\r')).toEqual({
    backupTo: '/mnt/backups',
  })
})

it('lets a person do without backups only in these words', async () => {
  expect(await answer('Without backups\r')).toEqual({})
  await expect(answer('\u0003')).rejects.toThrow('nothing was created')
})

it('asks no script that has inherited the input of a terminal', async () => {
  await expect(answer()).rejects.toThrow('--without-backups')
})
