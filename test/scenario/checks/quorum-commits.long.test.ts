import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { PropertyResult, RunResult } from '../../../src/scenario/run/run-result.ts';
import type { Scenario } from '../../../src/scenario/model/scenario.ts';
import { matchMessage } from '../../message.ts';
import { property } from '../run-toy.ts';

const FILE = 'quorum-commits-during-faults.yaml';
const text = readFileSync(new URL(`../../../scenarios/raft/${FILE}`, import.meta.url), 'utf8');

function changed(...changes: readonly (readonly [string | RegExp, string])[]): Scenario {
  const source = changes.reduce((now, [from, to]) => {
    const next = now.replace(from, to);
    if (next === now) throw new Error(`${String(from)} is not in the scenario`);
    return next;
  }, text);
  return compileScenario(source, FILE, PROTOCOLS);
}

const getQuorumCommits = (result: RunResult): PropertyResult => property(result, 'quorum-commits');

/** Replaces the random faults with one that lasts from 1 s to the end of the fault phase. */
const lasting = (fault: string): readonly [RegExp, string] => [
  /faults:[^]*$/,
  `faults:\n  - { id: lasting, at: 1s, ${fault} }\n`,
];
const BUGGY = ['protocol: raft', 'protocol: raft\nbug: commit-needs-everyone'] as const;

describe('an undisturbed quorum during faults', () => {
  it('commits within the bound, and is exercised in most runs', () => {
    const scenario = changed();
    const sentences = Array.from({ length: 5 }, (_, seed) => {
      const result = getQuorumCommits(runScenario(scenario, { seed: `alone ${seed}` }));
      expect(result).toMatchObject({ verdict: 'holds' });
      return result.sentence;
    });
    expect(sentences.filter((one) => one.endsWith('kept committing')).length).toBeGreaterThan(2);
  });

  it('is monitored without changing the trace hash', () => {
    const monitored = runScenario(changed(), { seed: 'hash' });
    const [unmonitored] = [changed([', duringFaults: true', ''])].map((one) =>
      runScenario(one, { seed: 'hash' }),
    );
    expect(unmonitored!.hash).toBe(monitored.hash);
    expect(unmonitored!.properties.map(({ name }) => name)).not.toContain('quorum-commits');
  });

  it.each(['kill', 'isolate'])(
    'reveals a leader that waits for all servers (%s), which the liveness phase misses',
    (kind) => {
      const result = runScenario(changed(BUGGY, lasting(`kind: ${kind}, target: leader`)), {
        seed: 'waits',
      });
      expect(getQuorumCommits(result)).toMatchObject({ verdict: 'violated' });
      expect(getQuorumCommits(result).sentence).toEqual(matchMessage(/^n\d, n\d, n\d, n\d /));
      const before = runScenario(
        changed(BUGGY, lasting(`kind: ${kind}, target: leader`), [', duringFaults: true', '']),
        { seed: 'waits' },
      );
      expect(before.properties.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    },
  );

  it.each([
    ['no quorum exists', 'kind: kill, target: majority'],
    ['a ring partition disturbs every quorum', 'kind: ring'],
    ['a link is cut in one direction', 'kind: one-way, from: leader, to: servers'],
    ['a disk of the quorum is stalled', 'kind: stalled-disk, target: leader'],
    ['a clock of the quorum is frozen', 'kind: clock-freeze, target: leader'],
  ])('need not make progress when %s', (_, fault) => {
    const result = runScenario(changed(BUGGY, lasting(fault)), { seed: 'owed' });
    const { verdict, sentence } = getQuorumCommits(result);
    expect([verdict, sentence]).toEqual(['holds', matchMessage('1.820')]);
  });

  it.each([
    ['heartbeat: 20ms', 'heartbeat: 20ms, transferEvery: 300ms', matchMessage('transferEvery')],
    [
      'heartbeat: 20ms',
      'heartbeat: 20ms, reconfigureEvery: 300ms',
      matchMessage('reconfigureEvery'),
    ],
    ['heartbeat: 20ms', 'heartbeat: 20ms, backtracking: slow', matchMessage()],
    ['heartbeat: 20ms', 'heartbeat: 20ms, preVote: true', matchMessage()],
    ['sync: 1ms', 'sync: 40ms', matchMessage(90)],
    ['loss: 1%', 'loss: 30%', matchMessage('30%')],
    ['loss: 1%', 'bandwidth: 1MB', matchMessage('bandwidth')],
    [/protocol: raft/, 'protocol: messaging', matchMessage()],
  ])('cannot be required without a time bound: %s changed to %s', (from, to, reason) => {
    expect(() => changed([from, to])).toThrow(reason);
  });
});
