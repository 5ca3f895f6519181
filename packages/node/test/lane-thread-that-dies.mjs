/** A thread that opens, and ends when the first job comes. */
import { serveThread } from '@bcos-ts/common/threads'

await serveThread(() => ({ run: () => process.exit(1) }))
