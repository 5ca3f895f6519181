name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

concurrency: release

jobs:
  # The job that may publish runs no test, so that it runs less code of others.
  test:
    uses: ./.github/workflows/ci.yml

  version:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
      - name: The tag is the version
        run: |
          version=$(node -p "require('./packages/cli/package.json').version")
          test "$GITHUB_REF_NAME" = "v$version"

  publish:
    needs: [test, version]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    environment: npm
    permissions:
      contents: read
      # With it, npm proves to the registry that this workflow is the trusted publisher, and signs the provenance.
      id-token: write
    env:
      REGISTRY: https://registry.npmjs.org
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
          package-manager-cache: false
      # The registry refuses provenance from another repository than the manifest names.
      - run: node scripts/release/set-repository.mjs "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: npm run release:publish -- --registry "$REGISTRY"
        env:
          NPM_CONFIG_PROVENANCE: 'true'
