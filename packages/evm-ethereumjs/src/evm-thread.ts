/**
 * The program of the thread.
 * @module
 */
import { serveThread } from '@bcos-ts/common/threads'
import { openLibrary } from './library.ts'

await serveThread(openLibrary)
