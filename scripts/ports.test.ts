/** Inside the node, the methods of ports are required. Only the adapters know that an older part may lack one. */
import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { expect, it } from 'vitest'

const PACKAGES = join(import.meta.dirname, '..', 'packages')
const PORTS = join(PACKAGES, 'protocol', 'src', 'ports')

/** A part without one of these lacks an ability, and its user must ask first. The list may shrink, but not grow. */
const ABILITIES: ReadonlySet<string> = new Set([
  'accountOf',
  'compact',
  'hashedRows',
  'knownBlock',
  'load',
  'openReader',
  'prefetch',
  'prefetchAsync',
  'progress',
  'rewrite',
  'rowsOf',
  'secure',
  'snapshot',
  'step',
])

/** These choose the variant of a part when a chain or a block is opened, which is where that part enters. */
const VARIANTS: ReadonlySet<string> = new Set(['ofChain', 'ofEthereum'])

/** In these files the name is that of an optional callback in the options of a function, and not of a port. */
const CALLBACKS =
  /^(?:ledger\/src\/tx-pool\/.* (?:hasCppMembers|standingOf)|light-client\/.* commitProof|precompiled\/.* noteCppCrash|secure-link\/.* onRefused)$/

const NOT_OF_THE_NODE = /^(?:protocol\/src\/complete|sdk|simulation|testing|web)\//

it('only adapters call an optional method of a port, apart from a few abilities', () => {
  const ports = readdirSync(PORTS).map((file) => readFileSync(join(PORTS, file), 'utf8'))
  const optional = new Set(ports.join('').match(/(?<=^ {2})\w+(?=\?\()/gm))
  const calls = readdirSync(PACKAGES)
    .filter((name) => name !== 'e2e')
    .flatMap((name) =>
      readdirSync(join(PACKAGES, name, 'src'), { recursive: true, encoding: 'utf8' }).map((file) =>
        join(name, 'src', file).replaceAll(sep, '/'),
      ),
    )
    .filter((file) => /(?<!\.test)\.ts$/.test(file) && !NOT_OF_THE_NODE.test(file))
    .flatMap((file) =>
      (readFileSync(join(PACKAGES, file), 'utf8').match(/(?<=\.)\w+(?=\?\.\()/g) ?? [])
        .filter((name) => optional.has(name) && !ABILITIES.has(name) && !VARIANTS.has(name))
        .map((name) => `${file} ${name}`),
    )
  expect(
    calls.filter((call) => !CALLBACKS.test(call)),
    'Complete the part where it enters, with a function of protocol/src/complete',
  ).toEqual([])
})
