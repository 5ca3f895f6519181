import { defineConfig } from 'vitest/config'
import { BUILT_FILES } from '../../../../../scripts/test-run/built-code.ts'

export default defineConfig({
  test: { include: ['wrong-parts.ts'], server: { deps: { external: [BUILT_FILES] } } },
})
