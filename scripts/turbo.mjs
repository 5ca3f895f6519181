// `node scripts/turbo.mjs TASK [OPTION …]`: installs what is missing, and runs a task of turbo.json, also without pnpm on the machine.
import { installIfChanged, pnpm } from './workspace.mjs'

installIfChanged()
process.exitCode = pnpm(['exec', 'turbo', 'run', ...process.argv.slice(2)])
