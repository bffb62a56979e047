import { describe, expect, it } from 'vitest';
import { diffRuns } from '../../../src/report/diff/run-diff.ts';
import { formatDiff } from '../../../src/report/diff/diff-text.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { recordRun, type RecordedRun } from '../../../src/report/trace/recorded-run.ts';
import * as Kind from '../../../src/sim/engine/event-kind.ts';
import { matchMessage } from '../../message.ts';
import { recorded } from '../trace/recorded.ts';

const showcase = recorded('raft/showcase');

function without({ result: { scenario, seed, schedule } }: RecordedRun, id: string): RecordedRun {
  return recordRun(scenario, { seed, schedule: schedule.filter((fault) => fault.id !== id) });
}

describe('the diff of two runs', () => {
  it('is null for identical runs', () => {
    expect(diffRuns(showcase, recorded('raft/showcase'))).toBe(null);
  });

  it('starts at the removed fault, and finds the first message that it dropped', () => {
    const passing = without(showcase, 'cut');
    const diff = diffRuns(showcase, passing)!;
    const { trace } = showcase.result;
    expect(trace.row(diff.first.a)).toMatchObject({ kind: Kind.CONTROL, payload: 'fault cut' });
    expect(diff.equalEvents).toBe(trace.row(diff.first.a).event - 1);
    expect(trace.row(diff.firstActing!.a).kind).toBe(Kind.DROP);
    expect(diff.scheduleOnlyA).toHaveLength(1);
    expect(diff.scheduleOnlyB).toEqual([]);
    expect(diff.verdicts).toContainEqual({ property: 'linearizable', a: 'violated', b: 'holds' });
    expect(diff.operations[0]).toEqual({
      operation: 2,
      a: 'c1 write x 20: ok',
      b: 'c1 read x: ok -> 10',
    });
  });

  it('is symmetric', () => {
    const passing = without(showcase, 'cut');
    const [there, back] = [diffRuns(showcase, passing)!, diffRuns(passing, showcase)!];
    expect(back.first).toEqual({ a: there.first.b, b: there.first.a });
    expect(back.equalEvents).toBe(there.equalEvents);
    expect(back.scheduleOnlyB).toEqual(there.scheduleOnlyA);
  });

  it('aligns every row of both runs after the first difference', () => {
    const other = recorded('raft/showcase', '2');
    const { stretches, first } = diffRuns(showcase, other)!;
    for (const side of ['a', 'b'] as const) {
      let at = Math.max(first.a, first.b);
      for (const stretch of stretches) {
        expect(stretch[side][0]).toBe(at);
        at = stretch[side][1];
      }
      expect(at).toBe((side === 'a' ? showcase : other).result.trace.keptRows());
    }
  });

  it('reports that one run had ended if it is a prefix of the other', () => {
    const { scenario, seed } = showcase.result;
    const part = recordRun(scenario, { seed, untilEvent: 100 });
    const diff = diffRuns(showcase, part)!;
    expect(diff.equalEvents).toBe(100);
    expect(diff.first.b).toBe(-1);
    expect(part.result.trace.keptRows()).toBe(diff.first.a);
  });

  it('prints faults, verdicts and results before the side-by-side rows', () => {
    const passing = without(showcase, 'cut');
    const options = { style: PLAIN, width: 160, lines: 10 };
    const text = [...formatDiff(showcase, passing, diffRuns(showcase, passing)!, options)].join(
      '\n',
    );
    expect(text).toEqual(
      matchMessage('- only A', 'cut', '30ms', 'r1', 'isolate the leader', '1.8s'),
    );
    expect(text).toContain('  linearizable   A violated, B passed\n');
    expect(text).toEqual(matchMessage(230, /\n( +22[89]| +230) 0\.\d+ n1 /));
    expect(text).toMatch(/\n +231 0\.704643 fault cut +<\n/);
    expect(text).toEqual(matchMessage('partition, cut', 'AppendEntries', '|'));
    for (const line of text.split('\n')) expect(line.length).toBeLessThanOrEqual(160);
  });
});
