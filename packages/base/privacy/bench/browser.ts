/** Prints how long Node.js and Chromium need for proofs and signatures: `pnpm --filter @bcos-ts/privacy browser [--node-only]`. */
import { join } from 'node:path'
import { openBrowser, whyNoBrowser } from '@bcos-ts/fixtures/web/browser'
import { build, defaultClientConditions } from 'vite'
import { reportFigures } from '../../../../scripts/bench/figures/report.mjs'
import { timeAll } from './page.ts'

const COUNT = 20

/** The code of a page in one file. */
async function bundle(): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    resolve: { conditions: ['@bcos-ts/source', ...defaultClientConditions] },
    build: {
      write: false,
      lib: { entry: join(import.meta.dirname, 'page.ts'), formats: ['iife'], name: 'privacy' },
    },
  })
  const [output] = Array.isArray(built) ? built : []
  const [chunk] = output?.output ?? []
  if (chunk?.type !== 'chunk') throw new Error('the page was not built')
  return chunk.code
}

function processorMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

function print(platform: string, all: Awaited<ReturnType<typeof timeAll>>): void {
  for (const [name, times] of Object.entries(all)) {
    const sorted = times.toSorted((one, other) => one - other)
    const [shortest = 0, median = 0] = [sorted[0], sorted[COUNT / 2]]
    const [, step, proof] = /^(prove|verify) (?!a group signature)(.*)/.exec(name) ?? []
    if (step !== undefined) reportFigures({ [`${step}Ms`]: median }, proof)
    process.stdout.write(
      `${platform}, ${name}: shortest ${shortest.toFixed(1)} ms, median ${median.toFixed(1)} ms\n`,
    )
  }
}

print(`Node.js ${process.versions.node}`, await timeAll(COUNT, processorMs))
if (process.argv.includes('--node-only')) process.exit()
const reason = whyNoBrowser()
if (reason !== undefined) throw new Error(reason)
const browser = await openBrowser()
try {
  const page = await browser.newPage()
  await page.addScriptTag({ content: await bundle() })
  print(`Chromium ${browser.version()}`, await page.evaluate(`privacy.timeAll(${COUNT})`))
} finally {
  await browser.close()
}
