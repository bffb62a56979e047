import { describe, expect, it, vi } from 'vitest';

import { listActions } from '../../../src/report/explain-protocols/actions.ts';
import { findIrregularities } from '../../../src/report/explain-protocols/fault-effects.ts';
import { findCausalPast } from '../../../src/report/explain-protocols/find-past.ts';
import { listTransfers } from '../../../src/report/explain-protocols/transfers.ts';
import { RunProbe } from '../../../src/report/html/run-probe.ts';
import { replayStory, toFailedRun } from '../../../src/report/replay-story.ts';
import { Causes } from '../../../src/report/trace/causes.ts';
import { compileScenario, PROTOCOLS, runScenario } from '../../../src/scenario/index.ts';

const OPTIONS = { seed: '4' };
const scenario = compileScenario(
  `
protocol: raft
config: { reads: anyLocal }
topology: { servers: 5, clients: 4 }
duration: 15s
nemesis: default
workload: { mix: { read: 1, write: 1, cas: 1 }, keys: 3 }
`,
  'stale.yaml',
  PROTOCOLS,
);
const traceWith = (probe: RunProbe) =>
  runScenario(scenario, { ...OPTIONS, trace: 'full', prepare: probe.attach });

describe('the cost of explaining a long run', () => {
  const probe = new RunProbe();
  const result = traceWith(probe);
  const failed = toFailedRun(result, OPTIONS)!;
  const causes = new Causes({ result });

  /** Returns the story, and the number of states that its replay recorded. */
  function explain(run: typeof failed) {
    const spy = vi.spyOn(RunProbe.prototype, 'states');
    const story = replayStory(run);
    const states = spy.mock.results[0]!.value.row.length;
    spy.mockRestore();
    return { story, states };
  }

  it('records only until soon after the violation, and gives the same steps', () => {
    const { story, states } = explain(failed);
    expect(story).toEqual(findCausalPast(result, probe, failed.violation!));
    expect(states).toBeLessThan(0.7 * probe.states().row.length);
  });

  it('records the whole run if the violation comes later than expected', () => {
    const { story, states } = explain({ ...failed, witnessUs: 0 });
    expect(story).toEqual(replayStory(failed));
    expect(states).toBe(probe.states().row.length);
  });

  it('lists few actions after the last row, but still knows the fate of earlier messages', () => {
    const lastRow = result.trace.firstRowOf(1_000) - 1;
    const [all, early] = [Infinity, lastRow].map((row) => {
      const actions = listActions(result, probe, causes, row);
      const { all: transfers, lateUs } = listTransfers(result, actions, causes, row);
      const fates = transfers
        .filter((one) => one.row <= lastRow)
        .map(({ receipts, drops }) => [...receipts, ...drops].map((one) => one.row));
      return { count: actions.length, fates, lateUs };
    });
    expect(early.count).toBeLessThan(all.count / 5);
    expect([early.fates, early.lateUs]).toEqual([all.fates, all.lateUs]);
  });

  it('compares the faults only with the messages that were lost, late or copied', () => {
    const actions = listActions(result, probe, causes);
    const transfers = listTransfers(result, actions, causes, Infinity);
    const { length } = findIrregularities(actions, transfers).transfers;
    expect(length).toBeLessThan(transfers.all.length / 2);
  });

  it('formats an applied entry once, for all servers and restarts', () => {
    const details = probe.marks.filter(({ name }) => name === 'apply').map(({ detail }) => detail);
    expect(new Set(details).size).toBeLessThan(details.length / 5);
  });

  it('records the same states without steps', () => {
    const plain = new RunProbe({ recordsSteps: false });
    expect(traceWith(plain).hash).toBe(result.hash);
    expect([plain.marks, plain.acts]).toEqual([[], []]);
    expect(plain.states().row).toEqual(probe.states().row);
  });
});
