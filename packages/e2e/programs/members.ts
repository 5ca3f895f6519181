/**
 * The member test. It needs a build, and has the options of `bank.ts`:
 *
 *     pnpm --filter @bcos-ts/e2e members --seeds 100 --no-shrink    fresh seeds
 *     pnpm --filter @bcos-ts/e2e members --seed 42 --trace          one seed, with each command and request
 *
 * With `--scenes`, it plays the scenes that `member-business.test.ts` asks for.
 */
import { register } from 'node:module'
import { runSeeds } from '../test/money/bank/run-seeds.ts'
import { withFewerSteps } from '../test/money/bank/shrink.ts'

const FOLDER = new URL('../test/money/member/shortcuts/', import.meta.url).href
/** These modules save processor time, or let leaders cheat. All others import them in place of the originals. */
const SHORTCUTS = {
  '@bcos-ts/crypto/node': `${FOLDER}suites.ts`,
  '@bcos-ts/crypto/internal/node': `${FOLDER}suites.ts`,
  '@bcos-ts/ledger': `${FOLDER}ledger.ts`,
  '@bcos-ts/ledger/internal': `${FOLDER}ledger.ts`,
  '@bcos-ts/rpc/http': `${FOLDER}rpc-server.ts`,
  '@bcos-ts/sdk/internal': `${FOLDER}rpc-client.ts`,
}
const hook = `export function resolve(name, context, next) {
  const shortcut = ${JSON.stringify(SHORTCUTS)}[name]
  return next(shortcut && shortcut !== context.parentURL ? shortcut : name, context)
}`
register(`data:text/javascript,${encodeURIComponent(hook)}`)

const { KINDS, planOf } = await import('../test/money/member/plan.ts')
const { runPlan } = await import('../test/money/member/run.ts')
if (process.argv.includes('--scenes'))
  (await import('../test/money/member/scenes/serve.ts')).serveScenes()
else process.exit(await runSeeds({ planOf, kinds: KINDS, run: runPlan, shrink: withFewerSteps }))
