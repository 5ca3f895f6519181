// `pnpm test:quick`: fast tests of every package, on the sources.
import { pnpm } from './workspace.mjs'

const TESTS = [
  '/src/',
  'scripts/tidy',
  'cli/test/command',
  'cli/test/explain',
  'evm-adapter/test/evm',
  'precompiled/test/contracts/tables',
  'protocol/test/encoding',
  'rpc/test/methods',
  'sdk/test/contract',
  'simulation/test/driver',
  'storage-crud/test/block-tables',
]

process.exit(
  pnpm(['exec', 'vitest', 'run', '--tags-filter=!long', ...TESTS, ...process.argv.slice(2)]),
)
