packages:
  - packages/*
  - examples/*
  - tools

catalog:
  # tools
  '@arethetypeswrong/core': 0.18.5
  '@changesets/cli': 2.31.1
  '@types/node': 20.19.25
  '@types/oidc-provider': 9.5.0
  '@types/pg': 8.23.1
  '@types/semver': 7.7.1
  '@types/ws': 8.18.1
  ajv: 8.20.0
  assemblyscript: 0.28.20
  axe-core: 4.10.3
  esbuild: 0.28.2
  ethers: 6.17.0
  fast-check: 4.10.2
  koffi: 3.3.6
  ignore: 7.0.5
  knip: 6.44.2
  oidc-provider: 9.16.1
  oxc-transform: 0.158.0
  oxfmt: 0.78.0
  oxlint: 1.93.0
  oxlint-tsgolint: 7.0.2007
  playwright-core: 1.64.1
  publint: 0.3.25
  rolldown: 1.2.19
  tsx: 4.23.15
  turbo: 2.11.11
  typedoc: 0.28.20
  typescript: 6.0.3
  viem: 2.58.13
  vite: 8.3.8
  vitest: 4.1.12
  yaml: 2.9.1
  # run time
  '@codemirror/commands': 6.11.2
  '@codemirror/language': 6.13.1
  '@codemirror/lint': 6.9.8
  '@codemirror/state': 6.7.6
  '@codemirror/view': 6.44.3
  '@ethereumjs/common': 10.1.3
  '@ethereumjs/evm': 10.1.3
  '@ethereumjs/rlp': 10.1.3
  '@ethereumjs/util': 10.1.3
  '@exodus/bytes': 1.16.0
  '@harperfast/rocksdb-js': 2.15.0
  '@lezer/highlight': 1.2.5
  '@noble/ciphers': 2.5.0
  '@noble/curves': 2.5.2
  '@noble/hashes': 2.5.1
  '@openzeppelin/contracts': 5.7.0
  '@scure/bip39': 2.4.0
  aws4fetch: 1.0.20
  classic-level: 3.0.0
  cli-table3: 0.6.5
  commander: 14.0.3
  # The last major release for Node.js 20.
  cookie: 1.1.1
  csv-parse: 7.0.3
  fflate: 0.8.4
  hyparquet: 1.31.5
  hyparquet-writer: 0.17.0
  jose: 6.3.1
  modern-tar: 0.8.7
  mongodb: 7.10.1
  mysql2: 3.26.6
  openid-client: 6.9.1
  # A release whose tokens need no instruction after Istanbul.
  openzeppelin-istanbul: npm:@openzeppelin/contracts@5.4.0
  pg: 8.23.1
  picocolors: 1.1.1
  preact: 11.2.0
  prom-client: 15.1.3
  read-excel-file: 9.3.20
  # The parser of read-excel-file, so that both read a workbook alike.
  saxen: 11.2.0
  secp256k1: 5.0.2
  semver: 7.7.3
  sm-crypto: 0.5.8
  sm-crypto-v2: 1.15.1
  snappyjs: 0.7.0
  solc: 0.6.10
  # The compilers of contracts with an older pragma; other names, so that they can stand side by side.
  solc-0.4: npm:solc@0.4.25
  solc-0.5: npm:solc@0.5.2
  solc-0.6: npm:solc@0.6.10
  solc-0.8: npm:solc@0.8.19
  solc-latest: npm:solc@0.8.39
  tiny-secp256k1: 2.2.5
  uplot: 1.6.32
  uqr: 0.1.3
  ws: 8.23.0
  zod: 4.6.7

# Commands and modules that the scripts of the root use, although the root depends on nothing.
publicHoistPattern:
  - '@arethetypeswrong/core'
  - '@changesets/cli'
  - '@types/node'
  - 'ignore'
  - 'knip'
  - 'oxc-transform'
  - 'oxfmt'
  - 'oxlint'
  - 'oxlint-tsgolint'
  - 'publint'
  - 'tsx'
  - 'turbo'
  - 'typedoc'
  - 'typescript'
  - 'vite'
  - 'vitest'

# The only packages whose install scripts run; each ships prebuilt binaries in its npm package.
allowBuilds:
  classic-level: false
  secp256k1: false
  esbuild: false
  koffi: false
  msgpackr-extract: false
  # Of the old Solidity compiler, which also runs without it.
  keccak: false

# Only the command of the old compilers reads command lines with it, and nobody runs that.
overrides:
  'solc@0.4.25>yargs': '-'
  'solc@0.5.2>yargs': '-'
  # Its types of a newer Node.js would replace ours.
  'ethers>@types/node': '-'

minimumReleaseAge: 10080
engineStrict: true
# A lockfile with addresses would tie every clone to one registry.
lockfileIncludeTarballUrl: false
