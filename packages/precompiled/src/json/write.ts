import type { ByteText } from '@bcos-ts/common'
import { quoteJson } from '@bcos-ts/protocol/internal/json'

/** Rows in the styled form, which is faster than `styledJson` of objects. */
export function styledRows(
  rows: readonly (readonly (readonly [name: string, value: ByteText])[])[],
): ByteText {
  if (rows.length === 0) return '[]\n'
  const objects = rows.map((fields) => {
    const members = fields.map(([name, value]) => `      ${quoteJson(name)} : ${quoteJson(value)}`)
    return `   {\n${members.join(',\n')}\n   }`
  })
  return `[\n${objects.join(',\n')}\n]\n`
}
