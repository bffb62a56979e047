import { describe, expect, it } from 'vitest';

import { getOutcome, type RunResult } from '../../../src/scenario/run/run-result.ts';
import { matchMessage } from '../../message.ts';
import { runText } from '../../protocols/run-text.ts';
import { property } from '../run-toy.ts';

const TRANSFERS =
  'duration: 4s\nliveness: none\nworkload: { mix: { transfer: 1, read: 1 }, keys: 4 }';
const LOCKING = 'duration: 4s\nliveness: none\nworkload: { mix: { increment: 1 } }';
const DEAD = (target: string, more = ''): string =>
  `faults: [{ id: dead, at: 1ms, kind: kill, target: ${target}${more} }]`;

/** For each protocol, a fault that makes every operation fail. */
const NOTHING_WORKS: readonly (readonly [protocol: string, lines: string])[] = [
  ['commit', `${TRANSFERS}\n${DEAD('n1')}`],
  ['three-phase', `${TRANSFERS}\n${DEAD('n1')}`],
  ['paxos-commit', `${TRANSFERS}\n${DEAD('servers')}`],
  ['percolator', `${TRANSFERS}\n${DEAD('servers')}`],
  ['tcc', `${TRANSFERS}\n${DEAD('n1')}`],
  ['saga', `${TRANSFERS}\n${DEAD('n1')}`],
  ['messaging', `${TRANSFERS}\n${DEAD('servers')}`],
  ['notification', `${TRANSFERS}\n${DEAD('servers')}`],
  [
    'raft',
    `duration: 4s\nliveness: none\nworkload: { mix: { write: 1, read: 1 } }\n${DEAD('servers')}`,
  ],
  ['redlock', `${LOCKING}\n${DEAD('servers')}`],
  ['zookeeper', `${LOCKING}\n${DEAD('servers')}`],
  ['etcd', `${LOCKING}\n${DEAD('servers')}`],
];

function run(protocol: string, lines: string): RunResult {
  return runText(
    `protocol: ${protocol}\ntopology: { servers: ${/messaging|notification/.test(protocol) ? 3 : 4}, clients: 2 }\n${lines}`,
  );
}

describe('a run in which no operation succeeds is inconclusive', () => {
  it.each(NOTHING_WORKS)('%s', (protocol, lines) => {
    const result = run(protocol, lines);
    expect(property(result, 'coverage')).toMatchObject({
      verdict: 'vacuous',
      sentence: expect.stringMatching(/^0 of \d+ operations \(.*\) succeeded/) as string,
    });
    expect(getOutcome(result.properties)).toBe('inconclusive');
  });

  it('including one whose workload succeeds only after a long fault', () => {
    const result = run('tcc', `${TRANSFERS}\n${DEAD('n1', ', for: 3s')}`);
    expect(property(result, 'coverage').sentence).toEqual(matchMessage('3.000', '4.000'));
  });

  const lost = (more: string): RunResult =>
    run(
      'commit',
      `duration: 1s\nscript: [{ id: t, at: 1ms, client: c1, do: transfer, key: x, value: { to: y, amount: 300 } }]\n${more}`,
    );

  it('unless the scenario requires that outcome', () => {
    expect(getOutcome(lost('').properties)).toBe('inconclusive');
    expect(getOutcome(lost('require: { outcomes: { t: fail } }').properties)).toBe('passed');
    expect(getOutcome(lost('require: { outcomes: { t: ok } }').properties)).toBe('failed');
  });

  it.each(['redlock', 'etcd', 'zookeeper'])(
    'unless the only active %s client was killed and others acquired the lock afterwards',
    (protocol) => {
      const dies = `duration: 5s
script: [{ at: 4s, client: c1, do: increment, key: x }]
faults: [{ id: dies, when: { mark: acquired, node: c1 }, kind: kill, target: c1, for: 100ms }]`;
      expect(getOutcome(run(protocol, dies).properties)).toBe('passed');
      expect(getOutcome(run(protocol, `${dies}\nliveness: none`).properties)).toBe('inconclusive');
    },
  );

  it('even if it requires a metric bound that an idle run meets', () => {
    const result = lost('require: { metrics: { in-doubt-max: { atMost: 1s } } }');
    expect(getOutcome(result.properties)).toBe('inconclusive');
  });
});

describe('a planted bug that violates nothing', () => {
  const planted = (more = ''): RunResult =>
    run(
      'raft',
      `bug: last-term-forgotten-by-compaction\nduration: 1s\nworkload: { mix: { write: 1 } }${more}`,
    );

  it('makes the run inconclusive if it is never triggered', () => {
    const result = planted();
    expect(property(result, 'bug-acts')).toMatchObject({
      verdict: 'vacuous',
      sentence: expect.stringMatching(
        /last-term-forgotten-by-compaction was never triggered/,
      ) as string,
    });
    expect(getOutcome(result.properties)).toBe('inconclusive');
  });
});
