import { describe, expect, it } from 'vitest';

import { describeFault, describeFaultExactly } from '../../src/report/text/describe-fault.ts';
import { listFaults } from '../../src/report/text/fault-lines.ts';
import { PLAIN } from '../../src/report/text/format.ts';
import { runToy, toyScenario, WORKLOAD } from '../scenario/run-toy.ts';
import { matchMessage } from '../message.ts';

const NO_CUTOFF = { timeUs: Infinity, event: Infinity };
const IDLE = '{ id: idle, kind: isolate, target: n2, at: 10ms, for: 10ms, mayMiss: true }';

function formatList(faults: readonly string[], verbose = false, cutoff = NO_CUTOFF): string {
  const result = runToy([WORKLOAD, `faults: [${faults.join(', ')}]`]);
  return listFaults(result, cutoff, PLAIN, verbose)
    .flatMap(({ lines }) => lines)
    .join('\n');
}

describe('the list of injected faults', () => {
  it('names the node that a random target hit', () => {
    const text = formatList(['{ id: f1, kind: kill, target: random 1, at: 10ms, for: 20ms }']);
    expect(text).toMatch(/^ {4}f1 {2}0\.010 s - 0\.030 s {2}killed n[12]$/);
  });

  it('names the receiver that a random target hit', () => {
    const fault = '{ id: f1, kind: one-way, from: clients, to: random 1, at: 10ms, for: 20ms }';
    expect(formatList([fault], true)).toMatch(/from clients to n[12] /);
  });

  it('rounds probabilities and gives effects with a unit', () => {
    const fault = '{ id: f1, kind: messages, from: clients, drop: 41.0302%, at: 0ms, for: 100ms }';
    expect(formatList([fault])).toMatch(/dropped 41% of messages .*: \d+ messages?\s+dropped/);
  });

  it('counts the faults without an effect, and lists them when verbose', () => {
    expect(formatList([IDLE])).toEqual(matchMessage('1 fault', 'no effect', '-v'));
    expect(formatList([IDLE], true)).toBe('    idle  0.010 s - 0.020 s  isolate n2: no effect');
  });

  it('lists a kill that only delayed the restart of a node', () => {
    const text = formatList([
      '{ id: f1, kind: kill, target: n2, at: 10ms, for: 20ms }',
      '{ id: f2, kind: kill, target: n2, at: 20ms, for: 50ms, mayMiss: true }',
    ]);
    expect(text).toContain('kept n2 from restarting');
    expect(text).not.toContain('no effect');
  });

  it('counts the faults that started after the failure', () => {
    const late = ['{ id: f1, kind: kill, target: n2, at: 50ms, for: 20ms }'];
    const cutoff = { timeUs: 10_000, event: Infinity };
    expect(formatList(late, false, cutoff)).toEqual(matchMessage('1 fault', 'after the failure'));
    expect(formatList(late, true, cutoff)).toContain('killed n2');
  });
});

describe('the description of a planned fault', () => {
  const [fault] = toyScenario(
    WORKLOAD,
    'faults: [{ id: f1, kind: messages, to: random 1, drop: 99.95%, at: 123.456ms, for: 20ms }]',
  ).faults;

  it('rounds times, but never rounds a probability up to 100%', () => {
    expect(describeFault(fault!)).toEqual(matchMessage('f1', '123ms', '99.95%', '20ms'));
  });

  it.each([
    ['sent', 'api', 'db', 'api sends `update *` to db'],
    ['delivered', 'api', 'db', 'db receives `update *` from api'],
    ['answered', null, null, 'a node answers `update *`'],
  ] as const)('names who acts on a request that is %s, and quotes it', (on, from, to, text) => {
    const when = { kind: 'request', request: 'update *', from, to, on, nth: 2 } as const;
    expect(describeFault({ ...fault!, start: { when, delayUs: 0 } })).toContain(
      `${text} for the 2nd`,
    );
  });

  it('keeps exact times for comparing schedules', () => {
    expect(describeFaultExactly(fault!)).toContain('at 123.456ms');
  });
});
