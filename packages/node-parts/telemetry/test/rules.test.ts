// @module-tag system
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const cwd = join(import.meta.dirname, '..', '..', '..', '..', 'deploy', 'prometheus')
const promtool = (...args: readonly string[]) =>
  spawnSync('promtool', args, { cwd, encoding: 'utf8' })
const isMissing = promtool('--version').status !== 0

it.skipIf(isMissing)(
  `each alert fires for its fault, and not before${isMissing ? ' (skipped: install promtool of Prometheus)' : ''}`,
  () => {
    for (const args of [
      ['check', 'rules', 'rules.yml'],
      ['test', 'rules', 'rules.test.yml'],
    ]) {
      const { status, stdout, stderr } = promtool(...args)
      expect(status, stdout + stderr).toBe(0)
    }
  },
)
