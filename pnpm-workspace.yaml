packages:
  - packages/*
  - packages/apps/*
  - packages/base/*
  - packages/clients/*
  - packages/node-parts/*
  - examples/*
  - tools

catalog:
  # tools
  '@arethetypeswrong/core': 0.18.5
  '@changesets/cli': 3.2.0
  '@types/node': 26.6.12
  '@types/oidc-provider': 9.16.1
  '@types/pg': 8.23.1
  '@types/semver': 7.8.0
  '@types/ws': 8.18.2
  ajv: 8.21.0
  assemblyscript: 0.28.21
  axe-core: 4.14.1
  esbuild: 0.28.2
  ethers: 6.18.0
  fast-check: 5.0.1
  koffi: 3.5.1
  ignore: 7.0.19
  knip: 6.59.0
  oidc-provider: 9.16.4
  oxc-transform: 0.165.1
  oxfmt: 0.85.0
  oxlint: 1.100.0
  oxlint-tsgolint: 7.1.2000
  playwright-core: 1.66.1
  publint: 0.3.25
  rolldown: 1.6.0
  tsx: 4.23.18
  turbo: 2.11.19
  typedoc: 0.28.20
  # TypeDoc and the checks of the public names need the programming interface of TypeScript 6. `tsc` is that of 7.
  typescript: npm:@typescript/typescript6@6.0.2
  '@typescript/native': npm:typescript@7.1.2
  viem: 2.58.15
  vite: 8.4.6
  vitest: 5.1.2
  yaml: 2.9.1
  # run time
  '@codemirror/commands': 6.11.2
  '@codemirror/language': 6.13.1
  '@codemirror/lint': 6.9.8
  '@codemirror/state': 6.7.6
  '@codemirror/view': 6.44.5
  '@ethereumjs/common': 10.2.0
  '@ethereumjs/evm': 10.2.0
  '@ethereumjs/rlp': 10.2.0
  '@ethereumjs/util': 10.2.0
  '@exodus/bytes': 1.16.0
  '@harperfast/rocksdb-js': 2.18.0
  '@lezer/highlight': 1.2.5
  '@noble/ciphers': 2.5.0
  '@noble/curves': 2.5.2
  '@noble/hashes': 2.5.1
  '@openzeppelin/contracts': 5.7.0
  '@scure/bip39': 2.5.0
  acorn: 8.19.2
  aws4fetch: 1.0.20
  classic-level: 3.0.0
  cli-table3: 0.6.5
  commander: 15.1.0
  cookie: 2.0.2
  csv-parse: 7.0.3
  fflate: 0.8.4
  hucre: 1.3.0
  hyparquet: 1.35.1
  hyparquet-writer: 0.17.0
  jose: 6.3.1
  modern-tar: 0.8.7
  mongodb: 8.0.0
  mysql2: 3.27.0
  numfmt: 4.2.0
  openid-client: 6.9.1
  # A release whose tokens need no instruction after Istanbul.
  openzeppelin-istanbul: npm:@openzeppelin/contracts@5.4.0
  pg: 8.23.1
  picocolors: 1.1.1
  preact: 11.3.0
  prom-client: 15.1.3
  saxen: 11.2.0
  secp256k1: 5.0.2
  semver: 7.8.6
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
  ws: 8.23.4
  zod: 4.6.7

# Commands and modules that scripts and tests use, although the root depends on nothing.
publicHoistPattern:
  - '@arethetypeswrong/core'
  # Tests import the fixtures, and packages above their own. As dependencies, those would close a circle.
  - '@bcos-ts/*'
  - '@changesets/cli'
  - '@types/node'
  - '@typescript/native'
  - 'ignore'
  - 'knip'
  - 'oxc-transform'
  - 'oxfmt'
  - 'oxlint'
  - 'oxlint-tsgolint'
  - 'publint'
  # The programs of the released manual run with tsx.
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
  # Its types of another Node.js would replace ours.
  'ethers>@types/node': '-'

minimumReleaseAge: 10080
engineStrict: true
# A lockfile with addresses would tie every clone to one registry.
lockfileIncludeTarballUrl: false
