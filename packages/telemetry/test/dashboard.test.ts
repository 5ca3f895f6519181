import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { METRIC_NAMES } from '../src/metrics-text.ts'

const DOCS = join(import.meta.dirname, '..', '..', '..', 'docs', 'operating')
/** A metric of Prometheus itself. */
const FOREIGN = 'up'

it.each(['grafana-dashboard.json', 'monitoring.md'])('%s uses only metrics of a node', (file) => {
  const text = readFileSync(join(DOCS, file), 'utf8')
  const used = text.match(/\b(?:bcos|process)_[a-z_]+\b/g) ?? []
  expect(used.length).toBeGreaterThan(4)
  expect([FOREIGN, ...METRIC_NAMES]).toEqual(expect.arrayContaining(used))
})
