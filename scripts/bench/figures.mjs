// `npm run figures`: builds the checkout, and measures the figures of docs/explanation/performance.md.
import { ensureBuilt } from '../workspace.mjs'

ensureBuilt()
// Its imports exist only after the installation.
await import('./figures/main.ts')
