/** The methods of internal ports are required. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderOf } from '../package-folders.mjs'

const PORTS = join(folderOf('protocol'), 'src', 'ports')

/** A custom part, or one of the built-in ones, can lack these abilities. */
const ABILITIES =
  `backup charged clockOffsetMs compact forwards hashedRows knownBlock load loss ofChain
  ofEthereum onRefused openBlock openReader prefetch prefetchAsync progress replace rewrite
  rowsOf rowsOfKey scanInOrder scanWithout scanWithoutArchive secure segments servesPast
  shard skipped snapshot spares stallOf step timesOf waitingGroups`.split(/\s+/)

it('a method of a port is optional only if a part can lack that ability', () => {
  const ports = readdirSync(PORTS).map((file) => readFileSync(join(PORTS, file), 'utf8'))
  const optional = new Set(ports.join('').match(/(?<=^ +)\w+(?=\?[(<])/gm))
  expect([...optional].toSorted(), 'Make it required').toEqual(ABILITIES)
})
