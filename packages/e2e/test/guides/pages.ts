/** Which test runs which page. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { PACKAGE_NAMES, pathOf, ROOT } from '@bcos-ts/fixtures/packages'

export const guide = (name: string): string => `docs/guides/${name}.md`

export const READMES: readonly string[] = [
  'README.md',
  ...PACKAGE_NAMES.map((name) => `${pathOf(name)}/README.md`),
].filter((page) => existsSync(join(ROOT, page)))

export const GUIDES: readonly string[] = readdirSync(join(ROOT, 'docs/guides'))
  .filter((name) => name.endsWith('.md'))
  .map((name) => `docs/guides/${name}`)

/** Need several machines or a database server, which `production.test.ts` and `guides.test.ts` provide. */
export const [ALLIANCE, SQL_STORAGE] = [guide('alliance'), guide('sql-storage')]

/** Runs in `between-groups.test.ts`. */
export const BETWEEN_GROUPS: string = guide('between-groups')

/** Installs Hardhat, and runs in `guides.test.ts`. */
export const ETHEREUM = guide('ethereum')

/** Run in `supply-chain.test.ts`. */
export const [SUPPLY_CHAIN, PAY] = [guide('supply-chain-finance'), guide('pay')]
export const PAY_A_LIST = guide('pay-a-list')
export const STATEMENTS = guide('statements')

/** Runs in `between-alliances.test.ts`. */
export const BETWEEN_ALLIANCES = guide('between-alliances')

/** Start many processes, and show no TypeScript. */
export const SLOW_GUIDES = [
  'console',
  'disk-encryption',
  'execution-differs',
  'public-node',
  'upgrade-a-native-contract',
  'web-console',
].map(guide)

/** All other guides run in `snippets.test.ts`. */
export const QUICK_GUIDES = GUIDES.filter(
  (page) =>
    ![
      ALLIANCE,
      BETWEEN_GROUPS,
      SQL_STORAGE,
      ETHEREUM,
      SUPPLY_CHAIN,
      PAY,
      PAY_A_LIST,
      STATEMENTS,
      BETWEEN_ALLIANCES,
      ...SLOW_GUIDES,
    ].includes(page),
)
