// `npm run build`: installs what is missing, and builds the packages that have changed.
import '../packages/cli/bin/node-version.js'
import { ensureBuilt } from './workspace.mjs'

ensureBuilt()
