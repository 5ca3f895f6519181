import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { withKeys } from '@bcos-ts/protocol/internal/ini'

/** Sets keys such as `sync.snapshot_from` in a file of a node, as an operator does. */
export function setKeys(file: string, values: Readonly<Record<string, string | number>>): void {
  let text = readFileSync(file, 'utf8')
  for (const [name, value] of Object.entries(values)) {
    const [section = '', key = ''] = name.split('.')
    text = withKeys(text, section, { [key]: String(value) })
  }
  writeFileSync(file, text)
}

/** Everything that a node has logged. */
export function logOf({ folder }: { readonly folder: string }): string {
  const logs = join(folder, 'log')
  return readdirSync(logs)
    .filter((name) => name.startsWith('log_'))
    .map((name) => readFileSync(join(logs, name), 'utf8'))
    .join('\n')
}
