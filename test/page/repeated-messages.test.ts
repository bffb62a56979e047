import { describe, expect, it } from 'vitest';

import { nextEvent } from '../../src/page/app/cursor-moves.ts';
import * as Kind from '../../src/sim/engine/event-kind.ts';
import { collectScenario } from './collected-run.ts';

const { open } = collectScenario('raft/showcase');
const { model, repeated } = open;
const sends = [...model.data.rows.kind.keys()].filter(
  (row) => model.data.rows.kind[row] === Kind.SEND,
);
const typeOf = (row: number): string => model.messageType(row);
const drawn = sends.filter((row) => repeated[row] === 0);

describe('repeated messages', () => {
  it('make up most of a run, and are mostly heartbeats', () => {
    expect(drawn.length).toBeLessThan(sends.length / 4);
    const beats = sends.filter((row) => typeOf(row).startsWith('AppendEntries'));
    const folded = sends.length - drawn.length;
    expect(beats.filter((row) => repeated[row] === 1).length).toBeGreaterThan(folded * 0.95);
  });

  it('exclude votes and the causes of the stale response', () => {
    const votes = sends.filter((row) => typeOf(row).startsWith('RequestVote'));
    expect(votes.filter((row) => repeated[row] === 1)).toEqual([]);
    const { invokeRow, completeRow } = model.operation(model.data.head.culprit!)!;
    const ofRead = drawn.filter((row) => row > invokeRow && row < completeRow);
    expect(ofRead.map(typeOf)).toEqual(expect.arrayContaining(['ClientRequest', 'ClientReply']));
  });
});

describe('the first step with nothing selected', () => {
  it('goes to the first fault that had an effect', () => {
    expect(nextEvent(open, -1, 1)).toBe(model.data.head.faults[0]!.startRow);
  });
});
