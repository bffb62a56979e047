# Copy to .github/workflows/simulation.yml. Four machines split the seeds, and the last job merges
# their results. By default, `fuzz` runs your simulation and the scenarios in `scenarios/`.
# `npx --no` never installs a package of the same name from the registry.
name: simulation
on:
  pull_request:
  schedule:
    - cron: '17 3 * * *'

env:
  # A pull request gets three minutes, and always starts at the same seeds. Each night gets 30 minutes
  # and a range of seeds that starts with the number of the workflow's run, so no night repeats another.
  SEARCH: >-
    ${{ github.event_name == 'pull_request' && '--time 3m'
    || format('--time 30m --seeds {0}00000000..{0}99999999', github.run_number) }}

jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      # GitHub sets CI=true, so the tests run only their fixed seeds, twice each.
      - run: npm test --if-present
      # Rerun the saved failures as regression tests.
      - name: corpus
        if: hashFiles('corpus/**') != ''
        run: npx --no -- splitbrain corpus verify

  campaign:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: seeds
        run: echo "Searching with $SEARCH --shard ${{ matrix.shard }}/4" | tee -a "$GITHUB_STEP_SUMMARY"
      # One seed in 20 runs twice to check determinism. Failures appear as annotations and in the job summary.
      - name: fuzz
        run: >
          npx --no -- splitbrain fuzz $SEARCH --shard ${{ matrix.shard }}/4
          --verify-determinism 5 --shrink-time 1m
          --no-state --json --junit junit-${{ matrix.shard }}.xml > shard-${{ matrix.shard }}.json
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: |
            shard-*.json
            junit-*.xml

  verdict:
    needs: campaign
    if: always()
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          merge-multiple: true
      - run: npx --no -- splitbrain merge shard-*.json --junit junit.xml
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: verdict
          # The shrunk scenarios are in .splitbrain/, and hidden folders are skipped by default.
          include-hidden-files: true
          path: |
            junit.xml
            .splitbrain/shrunk/
