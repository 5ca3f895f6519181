import { defineConfig } from 'vitest/config'
import { BUILT_FILES, builtCode } from './scripts/test-run/built-code.ts'
export default defineConfig({ plugins: [builtCode()], test: { tags: ['system','long','essential'].map((name) => ({ name })), server: { deps: { external: [BUILT_FILES] } }, isolate: false, maxWorkers: 1, testTimeout: Number(process.env.TT ?? 60000), hookTimeout: 400000 } })
