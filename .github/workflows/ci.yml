name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    # .ci/run installs Debian packages, so it needs Debian and root. This image has both.
    container:
      image: node:20-bookworm
      # Tests kill processes, which an init process must reap. Chromium needs more shared memory than the default.
      options: --init --shm-size=1g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # Tests call git, which refuses a checkout that belongs to another user.
      - run: chown -R root:root .
      # .ci/run installs rclone, MySQL and MongoDB with it.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run
