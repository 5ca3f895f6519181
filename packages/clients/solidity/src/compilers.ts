/** A release of the Solidity compiler. */
export interface CompilerChoice {
  readonly version: string
  /** Name of the installed package. */
  readonly packageName: string
  /** The newest EVM revision that both this compiler and all chains support. */
  readonly evmVersion: string
  /** The revision for groups with the extension `ethereum`. @default the same */
  readonly ethereumVersion?: string
  /** Whether it has the IR pipeline. */
  readonly hasIr?: boolean
}

export type CompilerPackage = Pick<CompilerChoice, 'version' | 'packageName'>

/** Newest first. The newest compiler that accepts a source is used. */
export const COMPILERS: readonly CompilerChoice[] = [
  // Each also needs its row in `sm3-compiler.ts`.
  // Compilers that no longer support Istanbul cannot be added, because chains do not support PUSH0 and BASEFEE.
  {
    version: '0.8.39',
    packageName: 'solc-latest',
    evmVersion: 'istanbul',
    ethereumVersion: 'osaka',
    hasIr: true,
  },
  { version: '0.6.10', packageName: 'solc-0.6', evmVersion: 'istanbul' },
  { version: '0.5.2', packageName: 'solc-0.5', evmVersion: 'byzantium' },
  { version: '0.4.25', packageName: 'solc-0.4', evmVersion: 'byzantium' },
]

/** Later releases than 5.4 need instructions after Istanbul even for their tokens. */
export const OPENZEPPELIN: Readonly<Record<'istanbul' | 'ethereum', CompilerPackage>> = {
  istanbul: { version: '5.4.0', packageName: 'openzeppelin-istanbul' },
  ethereum: { version: '5.7.0', packageName: '@openzeppelin/contracts' },
}

/**
 * The file that every group gets from the newer release, because the older proxy accepts a deployment without its initialisation. It
 * needs no instruction after Istanbul, and `TransparentUpgradeableProxy` inherits from it.
 */
export const GUARDED_PROXY = '@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol'
