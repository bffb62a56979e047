import { describe, expect, it } from 'vitest';

import { PLAIN } from '../../../../src/report/text/format.ts';
import {
  formatDeclaredProperties,
  formatKeyEvents,
} from '../../../../src/report/text/key-events.ts';
import { runScenario } from '../../../../src/scenario/runner/run.ts';
import type { RunResult } from '../../../../src/scenario/run/run-result.ts';
import { bundled } from '../../../bundled/bundled.ts';
import { runText } from '../../run-text.ts';

/** n1 is elected at 22 ms and sends a heartbeat every 50 ms. */
const runElection = (require: string, fault = ''): RunResult =>
  runText(`
protocol: raft
topology: { servers: 3, clients: 0 }
config: { electionTimeout: [20s, 30s] }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1s
liveness: none
faults:
  - { id: n1-runs, at: 10ms, kind: fire-timer, target: n1, timer: election }
  ${fault}
require: ${require}`);

const listLines = (result: RunResult): string[] =>
  formatKeyEvents(result, PLAIN, false).map((line) => line.trim().replace(/^\S+ s +/, ''));

const findProperty = ({ properties }: RunResult, name: string) =>
  properties.find((property) => property.name === name)!;

describe('on-demand marks', () => {
  it('do not change the trace', () => {
    const watched = runElection('{ events: [{ mark: commit }] }');
    expect(listLines(watched)).toEqual([expect.stringContaining('n1 commits index 1')]);
    expect(watched.hash).toBe(runElection('{}').hash);
  });

  it('start a fault', () => {
    const kill = '- { id: crash, when: { mark: commit, node: n1 }, kind: kill, target: n1 }';
    const { faults } = runElection('{}', kill);
    expect(faults.find(({ id }) => id === 'crash')).toMatchObject({ startUs: 33_000, effect: 1 });
  });
});

describe('required events', () => {
  it('print an occurrence once if it matches two requirements', () => {
    const result = runElection('{ events: [{ mark: leader }, { mark: leader, node: n1 }] }');
    expect(listLines(result)).toEqual([expect.stringMatching(/^n1 .*leader.* 1$/)]);
  });

  it('print each of a few occurrences, and the ends of a long series', () => {
    const list = (event: string) =>
      listLines(runElection(`{ events: [{ ${event}, print: each }] }`));
    expect(list('mark: vote')).toHaveLength(2);
    const heartbeats = list('message: AppendEntries, to: n2');
    expect(heartbeats).toHaveLength(4);
    expect(heartbeats.at(-1)).toContain('(last of 20)');
  });

  it('filter messages by field', () => {
    const run = (granted: boolean) =>
      runElection(
        `{ events: [{ message: RequestVoteReply, where: { voteGranted: ${granted} } }] }`,
      );
    expect(findProperty(run(true), 'expectations-met').verdict).toBe('holds');
    expect(findProperty(run(false), 'expectations-met').verdict).toBe('violated');
  });

  it('print what did not occur, and each distinct state once', () => {
    const result = runElection(
      '{ events: [{ mark: truncate, times: 0 }], states: { n2: follower, n3: follower } }',
    );
    expect(listLines(result)).toEqual([
      expect.stringContaining('no node discards'),
      expect.stringContaining('state of n2, n3'),
    ]);
  });
});

describe('a configuration that allows stale reads', () => {
  const run = (change?: (text: string) => string) =>
    runScenario(bundled('raft/leader-read-local', change), { seed: '1' });

  it('skips reads-are-fresh', () => {
    expect(findProperty(run(), 'reads-are-fresh').notJudged).toBeDefined();
  });

  it('does not pass it if a scenario declares it', () => {
    const result = run((text) => text.replace('state-machine-safety', 'reads-are-fresh'));
    expect(findProperty(result, 'reads-are-fresh').verdict).toBe('vacuous');
  });

  it('prints the declared property that holds, but not the violated one', () => {
    const text = formatDeclaredProperties(run(), PLAIN).join('\n');
    expect(text).toContain('state-machine-safety holds');
    expect(text).not.toContain('linearizable');
  });
});

it('failures-survived ignores a write that its followers acknowledged before they crashed', () => {
  const { figures, operations } = runText(`
protocol: raft
topology: { servers: 3, clients: 1 }
config: { electionTimeout: [20s, 30s], sessions: false }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1s
liveness: none
script: [{ id: w, at: 100ms, client: c1, do: write, key: x, value: 1 }]
faults:
  - { id: n1-runs, at: 10ms, kind: fire-timer, target: n1, timer: election }
  - { id: crash, when: { mark: append, node: n2, where: { index: 2 } }, after: 2ms, kind: kill, target: [n2, n3] }`);
  expect(operations.get('write')?.ok).toBe(1);
  expect(figures.find(({ name }) => name === 'failures-survived')?.value).toBe(0);
});
