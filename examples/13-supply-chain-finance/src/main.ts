// Runs trade.ts on a new alliance in a temporary folder. In a terminal, it then opens the regulator's web console.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startAlliance, stopAlliance } from './alliance.ts'

const folder = mkdtempSync(join(tmpdir(), 'supply-chain-'))
process.chdir(folder)
// The nodes run in the background, and would outlive this program.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit())
process.on('exit', () => {
  stopAlliance()
  rmSync(folder, { recursive: true })
})

startAlliance()
await import('./trade.ts')
if (process.stdout.isTTY) spawnSync('bcos-ts', ['web', 'regulator'], { stdio: 'inherit' })
