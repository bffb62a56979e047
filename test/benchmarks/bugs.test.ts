import { describe, expect, it } from 'vitest';

import { listBugNames, readBug } from '../../benchmarks/runner/bugs.mjs';
import { formatResult, summarize } from '../../benchmarks/runner/report.mjs';

describe('the bug benchmark', () => {
  it('has at least 25 bugs from different reports, each with a fixed version', () => {
    const bugs = listBugNames()
      .map(readBug)
      .filter(({ fixed }) => fixed !== null);
    expect(new Set(bugs.map(({ source }) => source)).size).toBeGreaterThanOrEqual(25);
    for (const { buggy, fixed } of bugs) expect(fixed).not.toEqual(buggy);
  });

  it.each([
    [[3, null, 1], 3],
    [[4, 1, 2, null], 3],
    [[1, null], null],
  ])('counts a miss as never in the median of %j', (times, median) => {
    const results = times.map((cpuSeconds) => ({ found: cpuSeconds && { cpuSeconds } }));
    expect(summarize('auto', results).medianCpuSeconds).toBe(median);
  });

  it('tells traced failures of the fixed version from untraced ones', () => {
    const failure = { signature: 'no-exceptions', count: 2, run: '1.p3', sentence: 'api crashed' };
    const failures = [
      { ...failure, explanation: 'another bug' },
      { ...failure, explanation: null },
    ];
    const result = {
      bug: 'a-1',
      profile: 'auto',
      found: null,
      rejectedRuns: [],
      fixed: { runs: 9, failures },
    };
    expect(formatResult(result)).toMatch(
      /1\.p3\)\n +traced: another bug\n.*\n +untraced: api crashed$/,
    );
    expect(summarize('auto', [result])).toMatchObject({ fixedBuckets: 2, untracedBuckets: 1 });
  });
});
