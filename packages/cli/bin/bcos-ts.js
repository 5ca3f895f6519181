#!/usr/bin/env node
import './node-version.js'
import { existsSync } from 'node:fs'
import module from 'node:module'

// The second start of a command need not compile its code again.
module.enableCompileCache()

if (existsSync(new URL('../dist/run-process.js', import.meta.url))) {
  const { runProcess } = await import('../dist/run-process.js')
  await runProcess()
} else {
  process.stderr.write('bcos-ts is not built yet: run "pnpm install" and "pnpm build" first\n')
  process.exitCode = 1
}
