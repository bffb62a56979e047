import { describe, expect, it } from 'vitest';

import { listBugNames, readBug } from '../../benchmarks/runner/bugs.mjs';
import { extractExplanation, scoreExplanation } from '../../benchmarks/runner/explanation.mjs';
import { summarize } from '../../benchmarks/runner/report.mjs';

const WHY = ['api sent `GET stock` to redis.', 'UNPRINTED'];
const OUTPUT = `✗ shop › failed   seed 1.p3
    planned: reset at HEADER

  Invariant "stock" failed: MESSAGE

  api sent \`GET
  stock\` to redis.

            client1   redis
            │    api  │
  12  4.320 s  ├───▶│    │  POST /orders
 140 14.339 s  │    ├───▶│  GET stock [1]
            │    │    ┊    → LOADING

    [1] api.js:3  SOURCE

  Injected faults
   4.000 s  f1  FAULT
`;

describe('the explanations in the bug benchmark', () => {
  const explanation = extractExplanation(OUTPUT, WHY);

  it.each([
    [/`GET stock`/, true],
    [/^POST \/orders$/m, true],
    [/GET stock.*LOADING/, true],
    [/GET stock[^]*GET stock/, false],
    [/HEADER|MESSAGE|SOURCE|FAULT|UNPRINTED|client1/, false],
  ])('searches only the sentences and the rows for %s', (decisive, hasDecisiveCall) => {
    expect(scoreExplanation({ decisive }, explanation)).toEqual({
      hasDecisiveCall,
      diagramLines: 5,
    });
  });

  it('finds nothing in a report without a diagram', () => {
    expect(extractExplanation('✗ shop\n\n  api crashed\n', [])).toEqual({
      sentences: [],
      diagram: [],
    });
  });

  it('has no decisive call that matches an unrelated explanation', () => {
    const isMatched = (name: string) =>
      scoreExplanation(readBug(name), explanation).hasDecisiveCall;
    expect(listBugNames().filter(isMatched)).toEqual([]);
  });

  it('counts an explanation only if it has the call in at most 25 lines', () => {
    const results = [
      { hasDecisiveCall: true, diagramLines: 25 },
      { hasDecisiveCall: true, diagramLines: 26 },
      { hasDecisiveCall: false, diagramLines: 0, isStale: true },
    ].map((one) => ({ found: { cpuSeconds: 1 }, explanation: one }));
    expect(summarize('auto', [...results, { found: null }])).toMatchObject({
      found: 3,
      withDecisiveCall: 2,
      explained: 1,
      staleRuns: 1,
    });
  });
});
