# Copy to .github/workflows/simulation.yml. Four machines share the seeds; the last job adds them up and decides.
# `fuzz` runs the scenarios of the folder `scenarios`, unless it is given others.
name: simulation
on:
  pull_request:
  schedule:
    - cron: '17 3 * * *'

jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - run: npm ci
      # Pinned seeds, twice each: CI=true, which GitHub sets, says so.
      - run: npm test
      # Failures that were found once say whether what was mended stays mended.
      - name: corpus
        if: hashFiles('corpus/**') != ''
        run: npx splitbrain corpus verify

  campaign:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - run: npm ci
      # CI=true runs every seed twice and compares. GITHUB_ACTIONS makes annotations and the summary.
      - name: fuzz
        run: >
          npx splitbrain fuzz --seeds 1..2000 --shard ${{ matrix.shard }}/4
          --no-state --json --junit junit-${{ matrix.shard }}.xml > shard-${{ matrix.shard }}.json
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          # What shrinking found lies in .splitbrain/, which is hidden and would be left out.
          include-hidden-files: true
          path: |
            shard-*.json
            junit-*.xml
            .splitbrain/shrunk/

  verdict:
    needs: campaign
    if: always()
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          merge-multiple: true
      - run: npx splitbrain merge shard-*.json --junit junit.xml
