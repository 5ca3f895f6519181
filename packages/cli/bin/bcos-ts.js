#!/usr/bin/env node
import './node-version.js'
import { existsSync } from 'node:fs'
import module from 'node:module'

// The second start of a command need not compile its code again.
const { directory } = module.enableCompileCache()
// Threads use this cache only if the environment names it.
if (directory !== undefined) process.env.NODE_COMPILE_CACHE ??= directory

if (existsSync(new URL('../dist/run-process.js', import.meta.url))) {
  const { runProcess } = await import('../dist/run-process.js')
  await runProcess()
} else {
  process.stderr.write('bcos-ts is not built yet: run "npm run build" first\n')
  process.exitCode = 1
}
