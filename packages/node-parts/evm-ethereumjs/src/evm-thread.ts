/**
 * The program of the thread.
 * @module
 */
import { serveThread } from '@bcos-ts/common/internal/threads'
import { openLibrary } from './library.ts'

await serveThread(openLibrary)
