import { LOG_FIELD, type LaneValue } from '../../protocols/index.ts';
import { getOrCreate, isMapping } from '../../util/index.ts';
import type { StateColumns } from '../html/report-data.ts';
import type { FieldsDelta } from '../html/state-delta.ts';

/** A changed value in the state that a node shows. A missing value is undefined. */
export interface StateChange {
  readonly path: readonly string[];
  readonly before: unknown;
  readonly after: unknown;
}

/** A longer list does not fit in a step. A log has a picture of its own. */
const MAX_LIST_LENGTH = 6;

/** Calls `visit` with the changes of each node in each event, and the last row of that event. */
export function visitStateChanges(
  { row, node, deltas }: StateColumns,
  lastRow: number,
  visit: (row: number, node: number, changes: readonly StateChange[]) => void,
): void {
  const states = new Map<number, Map<string, LaneValue | undefined>>();
  for (let index = 0; index < deltas.count && row[index]! <= lastRow; index += 1) {
    const state = getOrCreate(states, node[index]!, () => new Map<string, LaneValue | undefined>());
    const { set = {}, tail = {}, gone = [] } = deltas.at(index) as FieldsDelta;
    const changes: StateChange[] = [];
    const change = (name: string, value: LaneValue | undefined): void => {
      if (name === LOG_FIELD) return;
      changes.push(...compare([name], state.get(name), value));
      state.set(name, value);
    };
    for (const [name, value] of Object.entries(set)) change(name, value);
    for (const name of gone) change(name, undefined);
    for (const [name, [keep, ...items]] of Object.entries(tail)) {
      const kept = ((state.get(name) ?? []) as readonly LaneValue[]).slice(0, keep);
      change(name, [...kept, ...items].slice(0, MAX_LIST_LENGTH + 1));
    }
    visit(row[index]!, node[index]!, changes);
  }
}

function compare(path: readonly string[], before: unknown, after: unknown): StateChange[] {
  if (typeof before === 'number' && typeof after === 'number')
    return before === after ? [] : [{ path, before, after }];
  const [old, now] = [before ?? {}, after ?? {}];
  const isWhole = path.length > 1 && (before == null || after == null);
  if (isMapping(old) && isMapping(now) && !isWhole)
    return Object.keys({ ...old, ...now }).flatMap((key) =>
      compare([...path, key], old[key], now[key]),
    );
  const isLong = [before, after].some(
    (value) => Array.isArray(value) && value.length > MAX_LIST_LENGTH,
  );
  const [a, b] = [before, after].map((value) => JSON.stringify(value === '' ? [] : (value ?? [])));
  const isSame = a === b;
  return isLong || isSame ? [] : [{ path, before, after }];
}
