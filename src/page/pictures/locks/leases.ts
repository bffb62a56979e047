// The lock keys on the Redis nodes. Each expires by the wall clock of its own node.

import type { ClockPoint } from '../../../report/html/report-data.ts';
import type { Fields, FieldsDelta } from '../../../report/html/state-delta.ts';
import { FieldSnapshot } from '../../model/field-snapshot.ts';
import type { RunModel } from '../../model/run-model.ts';

/** A period in which a node stored one value with one deadline. An extension starts another. */
export interface Lease {
  readonly node: number;
  readonly key: string;
  readonly value: string;
  /** On the node's wall clock. Infinity if the key has no TTL. */
  readonly deadlineUs: number;
  readonly fromUs: number;
  readonly fromRow: number;
  toUs: number;
  /** -1 for an expiry, which is not an event. */
  toRow: number;
  isExpired: boolean;
}

export function findLeases(model: RunModel, node: number): Lease[] {
  const leases: Lease[] = [];
  let open: Lease[] = [];
  for (const [row, fields] of listStates(model, node)) {
    const timeUs = model.timeUs(row);
    const deadlines = (fields['deadlinesMs'] ?? {}) as Readonly<Record<string, number | null>>;
    const before = open;
    open = Object.entries(deadlines).map(([key, deadlineMs]) => {
      // Redis keeps a key throughout the millisecond of its deadline.
      const [value, deadlineUs] = [fields[key] as string, ((deadlineMs ?? Infinity) + 1) * 1_000];
      const same = before.find(
        (lease) => lease.key === key && lease.value === value && lease.deadlineUs === deadlineUs,
      );
      return (
        same ?? {
          node,
          key,
          value,
          deadlineUs,
          fromUs: timeUs,
          fromRow: row,
          toUs: Infinity,
          toRow: -1,
          isExpired: false,
        }
      );
    });
    for (const lease of before)
      if (!open.includes(lease)) Object.assign(lease, { toUs: timeUs, toRow: row });
    leases.push(...open.filter((lease) => !before.includes(lease)));
  }
  // Redis removes an expired key only when it next looks at it.
  return leases.map((lease) => {
    const toUs = findExpiryUs(model, lease);
    return toUs <= Math.min(lease.toUs, model.endUs)
      ? { ...lease, toUs, toRow: -1, isExpired: true }
      : lease;
  });
}

function* listStates(model: RunModel, node: number): Generator<[row: number, fields: Fields]> {
  const { states, head } = model.data;
  let snapshot = FieldSnapshot.NONE;
  for (const [index, changed] of states.node.entries()) {
    if (changed !== node) continue;
    snapshot = snapshot.after(states.deltas.at(index) as FieldsDelta);
    const isDown = head.looks[states.look[index]!]!.tone === 'down';
    yield [states.row[index]!, isDown ? {} : snapshot.fields()];
  }
}

function listClockPoints({ data }: RunModel, node: number): ClockPoint[] {
  return [
    { node, timeUs: 0, offsetUs: 0, driftPpm: 0 },
    ...data.head.clocks.filter((point) => point.node === node),
  ];
}

/** Returns the TTL that the node would report. */
export function getRemainingUs(model: RunModel, { node, deadlineUs }: Lease, atUs: number): number {
  const { timeUs, offsetUs, driftPpm } = listClockPoints(model, node).findLast(
    (point) => point.timeUs <= atUs,
  )!;
  return deadlineUs - (atUs + offsetUs + ((atUs - timeUs) * driftPpm) / 1e6);
}

function findExpiryUs(model: RunModel, lease: Lease): number {
  const points = listClockPoints(model, lease.node);
  for (const [index, { timeUs, driftPpm }] of points.entries()) {
    const fromUs = Math.max(timeUs, lease.fromUs);
    const leftUs = getRemainingUs(model, lease, fromUs);
    const expiryUs = leftUs <= 0 ? fromUs : fromUs + Math.ceil(leftUs / (1 + driftPpm / 1e6));
    if (expiryUs < (points[index + 1]?.timeUs ?? Infinity)) return expiryUs;
  }
  return Infinity;
}
