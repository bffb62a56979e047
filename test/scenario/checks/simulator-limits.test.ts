// A limit of the simulator withdraws every verdict that it may have caused, and no other.
import { expect, it } from 'vitest';

import { applyLimits } from '../../../src/scenario/checks/simulator-limits.ts';
import {
  NO_DUPLICATE_SIDE_EFFECTS,
  NO_HUNG_REQUESTS,
} from '../../../src/scenario/model/property-names.ts';

const at = (event: number, more = {}) => ({
  event,
  timeUs: event,
  message: `at ${event}`,
  ...more,
});
const OPERATIONS = [
  { status: 'ok', invokeTimeUs: 1, completeTimeUs: 9 },
  { status: 'ok', invokeTimeUs: 1, completeTimeUs: 10 },
  { status: 'fail', invokeTimeUs: 1, completeTimeUs: 10 },
  { status: 'info', invokeTimeUs: 9, completeTimeUs: 20 },
];

/** Returns the event of the limit, and the verdict that remains. */
function apply(limits: object, property: object, run = {}) {
  const result = applyLimits(
    { tolerated: [], periods: [], rejectedAt: null, unsupported: [], notes: [], ...limits },
    {
      history: { operation: (index) => OPERATIONS[index] },
      failures: [],
      faults: [],
      virtualUs: 50,
      ...run,
    },
    [{ name: 'p', verdict: 'violated', event: null, operations: [], ...property }],
  );
  return result && `${result.properties[0]!.event} ${result.properties[1]!.verdict}`;
}

const REJECTED = { rejectedAt: at(10) };
const HOLDS = { verdict: 'holds' };
const anomaly = (...operations: number[]) => ({ name: 'linearizable', operations });

it.each([
  [{ event: 9 }, true],
  [{ event: 10 }, false],
  [{ event: 9, ...HOLDS }, false],
  [{ operations: [0] }, false],
  [anomaly(), false],
  [anomaly(0, 3), true],
  [anomaly(0, 1), false],
  [anomaly(2), false],
])('%j is established before a limit at 10: %s', (property, isKept) => {
  expect(apply(REJECTED, property)).toBe(isKept ? '10 violated' : '10 inconclusive');
  const isHarmless = isKept || 'verdict' in property;
  expect(apply({ tolerated: [at(10)] }, property)).toBe(isHarmless ? null : '10 inconclusive');
});

const PERIOD = { periods: [at(10, { untilUs: 20 })] };
const NEEDS_FAULT = { tolerated: [at(10, { needsFault: true })] };
const PROBE = { tolerated: [at(10, { probeError: 'no fork' })] };
const failing = (event: number, error?: unknown) => ({ failures: [at(event, { error })] });

it.each([
  [REJECTED, { name: NO_DUPLICATE_SIDE_EFFECTS }, {}, '10 violated'],
  [{ tolerated: [at(10)] }, { name: NO_DUPLICATE_SIDE_EFFECTS }, {}, '10 inconclusive'],
  [{ ...REJECTED, tolerated: [at(5)] }, { event: 7 }, {}, '5 inconclusive'],
  [{ ...REJECTED, tolerated: [at(5)] }, {}, {}, '10 inconclusive'],
  [{ tolerated: [at(8), at(5), at(6)] }, {}, {}, '5 inconclusive'],
  [NEEDS_FAULT, HOLDS, { faults: [{ startUs: null }, { startUs: 11 }] }, '10 inconclusive'],
  [NEEDS_FAULT, HOLDS, { faults: [{ startUs: null }, { startUs: 10 }] }, null],
  [PERIOD, {}, failing(9), null],
  [PERIOD, {}, failing(10), '10 inconclusive'],
  [PERIOD, {}, failing(20), '10 inconclusive'],
  [PERIOD, {}, failing(21), null],
  [PERIOD, {}, { virtualUs: 15 }, null],
  [PERIOD, { name: NO_HUNG_REQUESTS }, { virtualUs: 15 }, '10 inconclusive'],
  [{ ...PERIOD, rejectedAt: at(9) }, {}, failing(15), '9 inconclusive'],
  [
    PROBE,
    {},
    failing(15, { message: 'other', cause: { message: 'has no fork' } }),
    '10 inconclusive',
  ],
  [PROBE, {}, failing(15, { message: 'other', cause: {} }), null],
  [PROBE, {}, failing(15, null), null],
])('the limits %j with %j in the run %j: %s', (limits, property, run, expected) => {
  expect(apply(limits, property, run)).toBe(expected);
});

it('keeps the earlier failures, and the notes about other limits', () => {
  const limits = {
    ...REJECTED,
    tolerated: [],
    periods: [],
    unsupported: [at(1), at(10)],
    notes: [at(3), at(10)],
  };
  expect(applyLimits(limits, { failures: [at(9), at(10)] }, [])).toMatchObject({
    failures: [at(9)],
    notes: [at(3)],
  });
});
