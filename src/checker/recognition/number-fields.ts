import { ABSENT, History, NULL_VALUE, OK, toNumeric } from '../../history/index.ts';
import { throwInvalidValue } from '../linearizability/compile/validate-operations.ts';
import type { Model } from '../models/model.ts';
import { READS } from './independent-keys.ts';

interface NumberFields {
  readonly inputs: readonly string[];
  readonly outputs: readonly string[];
}

const CHANGES: readonly string[] = ['add', 'increment', 'inc', 'decrement', 'dec'];
const TOKENS: NumberFields = { inputs: [], outputs: ['acquire', 'lock'] };

/**
 * By data type, the operations whose argument or result is a number: an amount, a count, an offset
 * or a fencing token.
 */
const NUMBER_FIELDS: Readonly<Record<string, NumberFields>> = {
  counter: { inputs: CHANGES, outputs: [...CHANGES, 'read', 'get'] },
  kv: { inputs: ['add'], outputs: [] },
  log: { inputs: ['read', 'get'], outputs: ['append', 'length'] },
  lock: TOKENS,
  mutex: TOKENS,
};

/**
 * Converts text to numbers wherever the built-in `model` expects a number.
 * @throws CheckError if the length of a log is not a number.
 */
export function parseNumberFields(history: History, model: Model): History {
  const fields = NUMBER_FIELDS[model.name];
  const { columns, values, dialect } = history;
  if (fields === undefined) return history;
  const named = [...fields.inputs, ...fields.outputs];
  if (!columns.functions.some((f) => named.includes(f))) return history;
  const parse = (code: number): number => {
    const value = values.decode(code);
    return typeof value === 'string' ? values.intern(toNumeric(value) ?? value) : code;
  };
  const nameOf = (index: number): string => columns.functions[columns.f[index]!]!;
  const input = columns.input.map((code, index) =>
    fields.inputs.includes(nameOf(index)) ? parse(code) : code,
  );
  const output = columns.output.map((code, index) => {
    if (!fields.outputs.includes(nameOf(index))) return code;
    // Stores return nil for a counter that nothing was added to.
    if (model.name === 'counter' && code === NULL_VALUE && READS.includes(nameOf(index)))
      return dialect.nilRead === 'unknown' ? ABSENT : values.intern(0);
    const isLength = nameOf(index) === 'length' && columns.status[index] === OK;
    if (isLength && toNumeric(values.decode(code) ?? 0) === undefined)
      throwInvalidValue(history, index, 'a number as the result of length');
    // A result that echoes the argument is converted only if the argument was.
    return code === columns.input[index] ? input[index]! : parse(code);
  });
  const initial = model.name === 'counter' ? toNumeric(dialect.initial) : undefined;
  return new History(
    { ...columns, input, output },
    { ...dialect, initial: initial ?? dialect.initial },
  );
}
