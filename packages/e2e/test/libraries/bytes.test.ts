import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { bytesArgument } from '@bcos-ts/common/internal'
import { describe, expect, it } from 'vitest'
import { faultsOf } from './properties.ts'
import { publicFunctionsWithBytes } from './public-functions.ts'
import type { Row, Table } from './table.ts'

for (const file of readdirSync(join(import.meta.dirname, 'tables'))) {
  const name = basename(file, '.ts')
  const { table }: { table: Table } = await import(`./tables/${name}.ts`)
  const { rows, withoutRow } = table

  describe(`bytes as arguments in ${name}`, () => {
    it.each(rows.map((row) => [row.name, row] as const))('%s', async (_, row) => {
      expect(await faultsOf(row)).toEqual([])
    })

    if (withoutRow === undefined) return
    it('every public function has a row or a reason', async () => {
      const named = rows.flatMap((row) => row.name.split(/\W+/))
      const known = new Set([...named, ...Object.values(withoutRow).flat()])
      expect((await publicFunctionsWithBytes(name)).filter((one) => !known.has(one))).toEqual([])
    })
  })
}

const checked = (bytes: Uint8Array): Uint8Array => bytesArgument(bytes, 'bytes')

it.each<[string, Row['call']]>([
  ['a Buffer is changed', (bytes) => checked(bytes).slice().fill(0)],
  ['a Buffer is kept, or read wrongly', (bytes) => checked(bytes).slice()],
  ['a view gives another result', (bytes) => checked(bytes).buffer.byteLength],
  ['text as argument 0 is not refused', (bytes) => Uint8Array.from(bytes)],
])('the properties find that %s', async (name, call) => {
  expect(await faultsOf({ name, call, bytes: (random) => [random(8)] })).toContain(name)
})
