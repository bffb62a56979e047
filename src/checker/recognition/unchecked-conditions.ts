// A conditional write sends back a version or a value that its client has just seen. No built-in
// model checks that condition, so a history with such a field cannot pass, whatever its name.

import { formatFieldOption, History, OK, toCell, type UnusedField } from '../../history/index.ts';
import { listOperationCells, listQueries, listUnusedFields } from '../readings/reading.ts';

const MIN_ECHOES = 2;
/** A client may also retry with an older version, or take one from an error. */
const MIN_ECHO_SHARE = 0.75;

export function markUncheckedCondition(history: History): History {
  const { columns, dialect, values } = history;
  const fields = listUnusedFields(history);
  const isQuery = listQueries(history);
  const isOnlyOnUpdates = ({ cells }: UnusedField): boolean =>
    columns.f.every((f, index) => !isQuery[f]! || Number.isNaN(cells[2 * index]));
  const candidates = fields.filter(isOnlyOnUpdates);
  if (candidates.length === 0) return history;
  const results = Float64Array.from(columns.output, (code) => {
    const value = values.decode(code) ?? null;
    return value === null ? NaN : toCell(value);
  });
  const sources = fields.filter((field) => !candidates.includes(field)).map(listOperationCells);
  const varying = [results, ...sources].filter(hasSeveralValues);
  const field = candidates.find((one) => varying.some((seen) => echoes(history, one, seen)));
  if (field === undefined) return history;
  const cause = `the field ${JSON.stringify(field.name)} repeats what the client saw before, so it may hold a condition (pass ${formatFieldOption(field.name, 'ignore')} to check the history without it)`;
  const gaps = [...(columns.gaps ?? []), { missing: 'operations', cause } as const];
  return new History({ ...columns, gaps }, dialect);
}

function hasSeveralValues(cells: Float64Array): boolean {
  const first = cells.find((cell) => !Number.isNaN(cell));
  return cells.some((cell) => !Number.isNaN(cell) && cell !== first);
}

/** Whether the requests repeat the latest value that their client has seen for the same key. */
function echoes({ columns, length }: History, { cells }: UnusedField, seen: Float64Array): boolean {
  const latest = new Map<string, number>();
  let [compared, equal] = [0, 0];
  for (let index = 0; index < length; index++) {
    const place = `${columns.process[index]!} ${columns.key[index]!}`;
    const [sent, before] = [cells[2 * index]!, latest.get(place)];
    if (!Number.isNaN(sent) && before !== undefined) {
      compared++;
      // A field that equals the operation's own value describes it, and is no echo.
      if (sent === before && sent !== seen[index]) equal++;
    }
    if (columns.status[index] === OK && !Number.isNaN(seen[index])) latest.set(place, seen[index]!);
  }
  return equal >= MIN_ECHOES && equal >= MIN_ECHO_SHARE * compared;
}
