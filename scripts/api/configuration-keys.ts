import { parseGenesisFile } from '../../packages/base/protocol/src/ini/genesis-file.ts'
import { IniFile, type IntegerRange } from '../../packages/base/protocol/src/ini/ini.ts'
import { parseGroupConfig } from '../../packages/node/src/config/group-config.ts'
import { parseNodeConfig } from '../../packages/node/src/config/node-config.ts'
import type { Outline } from './outline.ts'

const NODE_ID = 'ab'.repeat(64)

/** Smallest files that a node starts with, and older names of keys, which are read where no newer one is. */
const FILES: Readonly<Record<string, () => unknown>> = {
  'config.ini': () => {
    parseNodeConfig('[compatibility]\nsupported_version=2.9.0', 'config.ini')
    const older = '[compatibility]\nsupported_version=2.9.0\n[storage_security]\nenable=false'
    parseNodeConfig(older, 'config.ini')
  },
  'group.N.genesis': () => {
    const text = `[group]\nid=1\ntimestamp=1\n[consensus]\nnode.0=${NODE_ID}`
    parseGenesisFile(text, 'group.1.genesis')
  },
  'group.N.ini': () => parseGroupConfig('', 'group.1.ini'),
}

type Asked = Map<string, string>

/** Above it no limit is meant. */
const ANY = 2 ** 32

/** Every key that a node asks its files for, with what counts where it is missing and what it may be. */
export function configurationKeys(): readonly Outline[] {
  return Object.entries(FILES).map(([file, read]) => {
    const asked: Asked = new Map()
    const restore = listen(asked)
    try {
      read()
    } finally {
      restore()
    }
    const below = [...asked].map(([key, meaning]) => ({ text: `${key}${meaning}` }))
    return { text: file, below: below.toSorted((a, b) => (a.text < b.text ? -1 : 1)) }
  })
}

const READERS = ['entry', 'list', 'text', 'integer', 'decimal', 'boolean', 'oneOf'] as const

/** Notes what is asked of every file until the returned function is called. */
function listen(asked: Asked): () => void {
  const originals = READERS.map((name) => [name, Reflect.get(IniFile.prototype, name)] as const)
  for (const [name, original] of originals) {
    Reflect.set(IniFile.prototype, name, function (this: IniFile, ...given: readonly unknown[]) {
      note(asked, name, given)
      return Reflect.apply(original, this, given)
    })
  }
  return () => {
    for (const [name, original] of originals) Reflect.set(IniFile.prototype, name, original)
  }
}

function note(asked: Asked, reader: string, given: readonly unknown[]): void {
  // Reads one of several names, and says nothing about its value.
  if (reader === 'entry') {
    for (const name of given) if (!asked.has(String(name))) asked.set(String(name), '')
  } else if (reader === 'list') {
    asked.set(`${given.join('.')}.*`, '')
  } else {
    const [name, ...meaning] = given
    const shown = meaning.map(meaningText).filter((text) => text !== '')
    asked.set(String(name), shown.length === 0 ? '' : ` = ${shown.join('; ')}`)
  }
}

function meaningText(value: unknown): string {
  if (Array.isArray(value)) return value.join(', ')
  if (typeof value !== 'object' || value === null) return String(value)
  const { min, max }: Partial<IntegerRange> = value
  return Number(max) > ANY ? `${min} or more` : `${min} to ${max}`
}
