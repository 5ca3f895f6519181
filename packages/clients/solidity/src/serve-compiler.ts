/**
 * Program of the compiler thread.
 * @module
 */
import { serveThread } from '@bcos-ts/common/internal/threads'
import { runCompiler } from './run-compiler.ts'

await serveThread(() => ({ runCompiler }))
