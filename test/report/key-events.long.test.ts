import { expect, it } from 'vitest';

import { formatCharts } from '../../src/report/text/chart-lines.ts';
import { summarizeDiff } from '../../src/report/diff/diff-summary.ts';
import { PLAIN } from '../../src/report/text/format.ts';
import { formatKeyEvents } from '../../src/report/text/key-events.ts';
import { bundled } from '../bundled/bundled.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { matchMessage } from '../message.ts';
import { runText } from '../protocols/run-text.ts';

const run = (name: string) => runScenario(bundled(name), { seed: '1' });

it('a run lists the key events of its scenario', () => {
  expect(formatKeyEvents(run('tcc/tcc-suspension'), PLAIN, false)).toEqual([
    matchMessage('0.312 s', 'c1 transfer x {"amount":30,"to":"y"}', 'failed'),
    '    0.312 s  n2 receives Cancel (gid=n1.1.1) from n1',
    '    2.111 s  n2 receives Try (gid=n1.1.1) from n1',
    '    2.111 s  n2 sends TryReply (gid=n1.1.1, ok=false) to n1',
  ]);
});

it('repeated key events are counted', () => {
  const [line] = formatKeyEvents(run('redlock/redlock-happy'), PLAIN, false);
  expect(line).toEqual(matchMessage('votes', /\d{2}\)$/));
});

it('an open-loop workload gets rate charts that show its peak', () => {
  const result = runText(`
protocol: tiers
topology: { servers: [db], clients: 1 }
duration: 4s
liveness: none
workload:
  mix: { read: 1 }
  arrivals: { perSecond: 0, changes: [{ at: 1s, perSecond: 100 }, { at: 2s, perSecond: 0 }], spacing: even }`);
  const [asked] = formatCharts(result, PLAIN);
  expect(asked).toEqual(matchMessage(/│ {20}.█{19}│/, 100));
  expect(formatCharts(result, { ...PLAIN, ascii: true })[0]).toContain('##########');
});

it.each([
  ['raft/leader-read-local', 'raft/leader-read-quorum', matchMessage('A', 'linearizable', 'Stale')],
  ['raft/leader-read-quorum', 'raft/leader-read-local', matchMessage('B', 'linearizable', 'Stale')],
  ['load/fan-out', 'load/fan-out-hedged', matchMessage('read-latency-p99', /\b103/)],
])('the diff of %s and %s starts with a summary', (a, b, sentence) => {
  expect(summarizeDiff(run(a), run(b))).toEqual(sentence);
});
