// `npm run figures`: builds the checkout, and measures the figures of docs/explanation/performance.md.
import { ensureBuilt } from './workspace.mjs'

ensureBuilt()
// The loader exists only after the installation.
await import('tsx')
await import('./figures/main.ts')
