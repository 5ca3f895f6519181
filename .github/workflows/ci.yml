name: CI

on:
  push:
    branches: [main]
  pull_request:
  # Nightly, by hand and for a release, the tier platform runs too.
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  readme:
    name: npm start and npm test on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
          package-manager-cache: false
      # PowerShell would drop the two hyphens without the quotes.
      - run: npm start '--' --once
      - run: npm test

  tests:
    name: .ci/run ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        all:
          - ${{ github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
        part:
          - system --shard=1/2
          - system --shard=2/2
          - essential
          - long --shard=1/3
          - long --shard=2/3
          - long --shard=3/3
          - platform
        exclude:
          - { all: false, part: platform }
    runs-on: ubuntu-latest
    timeout-minutes: 45
    # .ci/run installs Debian packages, so it needs Debian and root. This image has both.
    container:
      image: node:26-bookworm
      # Tests kill processes, which an init process must reap. Chromium needs more shared memory than the default.
      # Tests mount small disks and create network namespaces.
      options: --init --shm-size=1g --cap-add=SYS_ADMIN --cap-add=NET_ADMIN --security-opt=apparmor=unconfined
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The drill builds an earlier release.
          fetch-depth: 0
      # Tests call git, which refuses a checkout that belongs to another user.
      - run: chown -R root:root .
      # .ci/run installs rclone, MySQL, MongoDB and Helm with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # docs/explanation/tests.md describes the content of the archive. Without it, .ci/run skips these tests and says so.
      - name: Unpack Ethereum's state tests and schemas
        if: vars.ETHEREUM_TESTS_URL != ''
        shell: bash
        env:
          URL: ${{ vars.ETHEREUM_TESTS_URL }}
        run: |
          folder="$(mktemp -d)"
          curl --fail --silent --show-error --location "$URL" | tar -xz -C "$folder"
          echo "BCOS_TS_ETHEREUM_TESTS=$folder" >> "$GITHUB_ENV"
      - run: .ci/run ${{ matrix.part }}

  cores:
    name: speed by cores
    # The figures depend on the machine, so they decide nothing about a change.
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    # The variable can name a Linux runner with more cores.
    runs-on: ${{ vars.BENCH_RUNNER || 'ubuntu-latest' }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version-file: .nvmrc
          package-manager-cache: false
      # It installs and builds.
      - run: npm start -- --once
      - name: Draw the chart of bench --cores
        run: |
          counts=1
          for ((count = 2; count <= $(nproc); count *= 2)); do counts+=",$count"; done
          npx bcos-ts bench --nodes 1 --cores "$counts" --output cores.json | tee cores.txt
          { echo '```text'; cat cores.txt; echo '```'; } >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        with:
          name: speed-by-cores
          path: cores.*
