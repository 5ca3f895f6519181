#!/usr/bin/env node
await import(new URL('bin/bcos-ts.js', import.meta.resolve('@bcos-ts/cli/package.json')).href)
