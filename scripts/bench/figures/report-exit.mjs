// With `node --import`, this file reports what the whole process has used.
import { readFileSync } from 'node:fs'
import { reportFigures } from './report.mjs'

process.on('exit', () => {
  const { user, system } = process.cpuUsage()
  // `maxRSS` would include the memory of the parent process.
  const [, peak] = /VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))
  reportFigures({ seconds: (user + system) / 1e6, memoryMiB: peak / 1024 })
})
