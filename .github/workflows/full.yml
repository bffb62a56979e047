name: all tests
on:
  schedule:
    - cron: '23 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        command: [sh .ci/run, npm run release:check]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests compare with Debian's servers, and installing those needs root.
    container:
      image: node:26-bookworm
      options: --init --shm-size 1g
    steps:
      - uses: actions/checkout@v7
      # The checkout belongs to the runner's user.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: npm ci
      # splitbrain behaves differently in CI. The tests of that behaviour set these themselves.
      - run: env -u CI -u GITHUB_ACTIONS -u GITHUB_WORKSPACE ${{ matrix.command }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: results-${{ strategy.job-index }}
          if-no-files-found: ignore
          include-hidden-files: true
          path: |
            .cache/gate
            .cache/release/steps
