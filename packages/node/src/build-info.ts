import { readFileSync } from 'node:fs'
import type { NodeVersion } from '@bcos-ts/protocol/internal/ports'

const NOT_RECORDED = 'not recorded'
const IN_A_BUNDLE = 'in a bundle'

/** Build information for clients and scripts. An npm release has a version and no commit. */
export function buildInfo(): Pick<
  NodeVersion,
  'buildTime' | 'buildType' | 'gitBranch' | 'gitCommit'
> {
  return {
    buildTime: NOT_RECORDED,
    buildType: `${process.platform}-${process.arch}/node-${process.versions.node}`,
    gitBranch: `bcos-ts ${packageVersion()}`,
    gitCommit: NOT_RECORDED,
  }
}

/**
 * The version of this package, from the manifest next to the source folder and the build folder. A bundle has no manifest, or that of its
 * application.
 */
function packageVersion(): string {
  try {
    const text = readFileSync(new URL('../package.json', import.meta.url), 'utf8')
    const manifest: { readonly name: string; readonly version: string } = JSON.parse(text)
    return manifest.name === '@bcos-ts/node' ? manifest.version : IN_A_BUNDLE
  } catch {
    return IN_A_BUNDLE
  }
}
