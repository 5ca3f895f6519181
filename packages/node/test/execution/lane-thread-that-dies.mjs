/** A thread that opens, and ends when the first job comes. */
import { serveThread } from '@bcos-ts/common/internal/threads'

await serveThread(() => ({ run: () => process.exit(1) }))
