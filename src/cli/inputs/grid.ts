// Reads the `--over` options of `sweep`.

import { isSeq, parseDocument, type ParsedNode } from 'yaml';

import { formatNumber } from '../../report/index.ts';
import { CommandError } from '../io/exit-codes.ts';

const MAX_CELLS = 1_000;

export interface Grid {
  readonly keys: readonly string[];
  /** Each combination, with one value for each key as it was typed. The last key varies fastest. */
  readonly cells: readonly (readonly string[])[];
}

/** @throws CommandError unless each option has a key of its own and at least two values. */
export function parseGrid(options: readonly string[]): Grid {
  const axes = options.map(parseAxis);
  const keys = axes.map(({ key }) => key);
  const repeated = keys.find((key, index) => keys.indexOf(key) < index);
  if (repeated !== undefined)
    throw new CommandError(`--over names ${repeated} twice. List all its values in one option`);
  const count = axes.reduce((product, { values }) => product * values.length, 1);
  if (count > MAX_CELLS)
    throw new CommandError(
      `--over makes ${formatNumber(count)} combinations, and the limit is ${formatNumber(MAX_CELLS)}. List fewer values`,
    );
  const cells = axes.reduce<string[][]>(
    (rows, { values }) => rows.flatMap((row) => values.map((value) => [...row, value])),
    [[]],
  );
  return { keys, cells };
}

/** The values are the items of a YAML list, so a comma inside a range does not separate them. */
function parseAxis(option: string): { key: string; values: string[] } {
  const [, key, text = ''] = /^([^=]+)=(.+)$/s.exec(option) ?? [];
  const list = `[${text}]`;
  const { contents, errors } = parseDocument(list);
  const items = errors.length === 0 && isSeq<ParsedNode>(contents) ? contents.items : [];
  if (key === undefined || items.length < 2)
    throw new CommandError(
      `--over ${option}: expected a key and at least two values, such as network.latency=1ms,10ms or 'network.latency=[1ms,5ms],[10ms,50ms]'`,
    );
  return { key: key.trim(), values: items.map(({ range }) => list.slice(range[0], range[1])) };
}
