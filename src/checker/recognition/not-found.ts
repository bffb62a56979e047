import { ABSENT, FAIL, History, NULL_VALUE, OK, saysNotFound } from '../../history/index.ts';
import { READS } from './independent-keys.ts';

/** A delete that got 404 has seen that its key is missing, so it becomes a read of null. */
export function readMissedDeletes(history: History): History {
  const { columns, dialect } = history;
  const { fields, errors, input } = columns;
  if (fields === undefined || !errors.some(saysNotFound)) return history;
  const names = columns.functions.map((name) => name.toLowerCase());
  // A delete with an argument removes an element from a set.
  const missed = [...columns.f.keys()].filter(
    (index) =>
      columns.status[index] === FAIL &&
      names[columns.f[index]!] === 'delete' &&
      (input[index] === ABSENT || input[index] === NULL_VALUE) &&
      saysNotFound(errors[columns.error[index]!]!),
  );
  if (missed.length === 0) return history;
  const read = columns.functions.find((_, code) => READS.includes(names[code]!)) ?? 'get';
  const functions = [...new Set([...columns.functions, read])];
  const [f, error] = [Uint16Array.from(columns.f), Uint16Array.from(columns.error)];
  const [status, output] = [Uint8Array.from(columns.status), Int32Array.from(columns.output)];
  for (const index of missed)
    [f[index], status[index], output[index], error[index]] = [
      functions.indexOf(read),
      OK,
      NULL_VALUE,
      0,
    ];
  const warnings = [
    ...fields.warnings,
    `Each delete with 404 is checked and shown as a ${read} that found nothing.`,
  ];
  return new History(
    { ...columns, functions, f, status, output, error, fields: { ...fields, warnings } },
    dialect,
  );
}
