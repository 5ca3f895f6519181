import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { FAMILIES } from '../src/metrics/families.ts'

const DOCS = join(import.meta.dirname, '..', '..', '..', '..', 'docs', 'operating')
/** A metric of Prometheus itself. */
const FOREIGN = 'up'
const METRIC_NAMES = Object.entries(FAMILIES).flatMap(([name, { type }]) =>
  type === 'histogram' ? [name, `${name}_bucket`, `${name}_sum`, `${name}_count`] : name,
)

it.each(['grafana-dashboard.json', '../reference/metrics.md', '../../deploy/prometheus/rules.yml'])(
  '%s uses only metrics of a node',
  (file) => {
    const text = readFileSync(join(DOCS, file), 'utf8')
    const used = text.match(/\b(?:bcos|process)_\w+\b/g) ?? []
    expect(used.length).toBeGreaterThan(4)
    expect([FOREIGN, ...METRIC_NAMES]).toEqual(expect.arrayContaining(used))
  },
)

it('metrics.md names every metric of a node', () => {
  const text = readFileSync(join(DOCS, '../reference/metrics.md'), 'utf8')
  expect(Object.keys(FAMILIES).filter((name) => !text.includes(`\`${name}\``))).toEqual([])
})
