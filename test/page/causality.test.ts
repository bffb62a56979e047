import { findTriggeringFault } from '../../src/page/model/triggering-fault.ts';
import { describe, expect, it } from 'vitest';

import {
  findCause,
  computeCausalCone,
  FUTURE,
  PAST,
  findCausalChain,
} from '../../src/page/model/causality.ts';
import { findDroppingFault } from '../../src/page/model/dropped-messages.ts';
import * as Kind from '../../src/sim/engine/event-kind.ts';
import { findCausalPast } from './causal-past.ts';
import { collectScenario, collectScenarioText } from './collected-run.ts';

const { open, result } = collectScenario('raft/showcase');
const { model } = open;

describe('causes', () => {
  it('of a delivery are an earlier send of the same message between the same nodes', () => {
    const { kind, cause, node, peer, payload, timeUs } = model.data.rows;
    let deliveries = 0;
    for (let row = 0; row < model.count; row += 1) {
      if (kind[row] !== Kind.DELIVER) continue;
      deliveries += 1;
      const send = cause[row]!;
      expect(kind[send]).toBe(Kind.SEND);
      expect([node[send], peer[send], payload[send]]).toEqual([peer[row], node[row], payload[row]]);
      expect(timeUs[send]!).toBeLessThanOrEqual(timeUs[row]!);
    }
    expect(deliveries).toBe(result.messages.delivered);
  });

  it('are known for every dropped message', () => {
    const { kind, cause } = model.data.rows;
    const drops = [...kind.keys()].filter((row) => kind[row] === Kind.DROP);
    expect(drops.length).toBe(result.messages.lost);
    for (const row of drops) expect(kind[cause[row]!]).toBe(Kind.SEND);
  });

  it('form the same past and future cones as the naive definition', () => {
    for (const row of [10, 500, 900, model.count - 1]) {
      const grades = computeCausalCone(model, row);
      const past = findCausalPast(model, row);
      for (let at = 0; at < model.count; at += 1)
        expect(grades[at] === PAST, `row ${at} before ${row}`).toBe(past.has(at));
    }
    const row = 500;
    const grades = computeCausalCone(model, row);
    for (let at = row + 1; at < row + 300; at += 1)
      expect(grades[at] === FUTURE, `row ${at} after ${row}`).toBe(
        findCausalPast(model, at).has(row),
      );
  });

  it('lead step by step from the stale response back to its request', () => {
    const chain = findCausalChain(model, model.data.head.violationRow, 50);
    expect(chain.length).toBeGreaterThan(3);
    for (const [index, row] of chain.entries())
      expect(row).toBe(findCause(model, chain[index - 1] ?? model.data.head.violationRow));
  });
});

describe('the triggering fault', () => {
  it('is not a fault that was merely active', () => {
    expect(findTriggeringFault(model, model.data.head.violationRow)).toBeNull();
  });

  it('of a restart is the crash that preceded it, even if other faults started since', () => {
    const faulty = collectScenario('raft/default-faults', '7').open.model;
    const { faults } = faulty.data.head;
    const { kind } = faulty.data.rows;
    const ends = faults.filter(({ endRow }) => endRow >= 0 && kind[endRow + 1] === Kind.START);
    expect(ends.length).toBeGreaterThan(2);
    for (const fault of ends)
      expect(findTriggeringFault(faulty, fault.endRow + 1)?.id).toBe(fault.id);
  });

  it('is the crash that took the server down, not a later one that kept it down', () => {
    const { model: twice } = collectScenarioText(`
name: down-twice
title: A server that is killed while it is down
claim: It comes back when the second kill ends.
protocol: raft
topology: { servers: 3 }
faults:
  - { id: first, at: 1s, for: 500ms, kind: kill, target: n1 }
  - { id: second, at: 1200ms, for: 1s, kind: kill, target: n1 }
duration: 3s
`).open;
    const second = twice.data.head.faults.find(({ id }) => id === 'second')!;
    expect(second.effect).toBe(0);
    expect(twice.data.rows.kind[second.endRow + 1]).toBe(Kind.START);
    expect(findTriggeringFault(twice, second.endRow + 1)?.id).toBe('first');
  });

  it('is null before the first fault', () => {
    expect(findTriggeringFault(model, 5)).toBeNull();
  });

  it('of a dropped message is the partition that dropped it', () => {
    const { kind, a } = model.data.rows;
    const partition = Kind.DROP_REASONS.indexOf('partition');
    const lost = [...kind.keys()].find((row) => kind[row] === Kind.DROP && a[row] === partition)!;
    expect(findDroppingFault(model, lost)?.id).toBe('cut');
  });
});
