import type { ReadOptions } from '../../../src/history/formats/read-history.ts';
import { separateTimes, type Generated, type Kind } from './generate.ts';

type Fields = Readonly<Record<string, unknown>>;

/** How a recorder names an operation and where it puts the key. */
type Spelling = (op: Generated) => { f: string; key?: string; input: unknown; output: unknown };

const spellRegister =
  (read: string, write: string, wrap?: (key: string, value: unknown) => unknown): Spelling =>
  ({ steps }) => {
    const [step, key, output] = steps[0]!;
    const [f, input] = step === 'r' ? [read, null] : [write, output];
    return wrap === undefined
      ? { f, key, input, output }
      : { f, input: wrap(key, input), output: wrap(key, output) };
  };

const spellSteps =
  (read: string, write: string, names: Fields = {}): Spelling =>
  ({ steps }) => ({
    f: steps.every(([f]) => f === 'r') ? read : write,
    input: steps.map(([f, key, value]) => [names[f] ?? f, key, f === 'r' ? null : value]),
    output: steps.map(([f, key, value]) => [names[f] ?? f, key, value]),
  });

const asPairs = spellRegister('read', 'write', (key, value) => [key, value]);
const REGISTERS = [
  spellRegister('read', 'write'),
  spellRegister('GET', 'PUT'),
  asPairs,
  spellRegister('get', 'put', (key, value) => ({ key, value })),
];
const TRANSACTIONS = [
  spellSteps('txn', 'txn'),
  spellSteps('read', 'write'),
  spellSteps('TXN', 'TXN'),
  spellSteps('transaction', 'transaction', { r: 'read', w: 'write' }),
];

function toEdn(value: unknown): string {
  if (value === null) return 'nil';
  if (Array.isArray(value)) return `[${value.map(toEdn).join(' ')}]`;
  if (typeof value !== 'object')
    return typeof value === 'string' ? `:${value}` : JSON.stringify(value);
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${fields.flat().map(toEdn).join(' ')}}`;
}

const toLines = (records: readonly Fields[]): string =>
  records.map((record) => JSON.stringify(record)).join('\n');

function toCsv(rows: readonly Fields[], separator: string): string {
  const toCell = (value: unknown): string =>
    typeof value === 'string'
      ? value
      : (value ?? null) === null
        ? ''
        : `"${JSON.stringify(value).replaceAll('"', '""')}"`;
  return [Object.keys(rows[0]!), ...rows.map((row) => Object.values(row))]
    .map((cells) => cells.map(toCell).join(separator))
    .join('\r\n');
}

function listEvents(operations: readonly Generated[], spell: Spelling): Fields[] {
  return operations.flatMap((op, index) => {
    const { f, key, input, output } = spell(op);
    const overlaps = operations
      .slice(0, index)
      .some(({ client, end }) => client === op.client && end > op.start);
    const common = { process: op.client, f, key, lane: overlaps ? index : undefined };
    return [
      { ...common, type: 'invoke', value: input, time: op.start },
      { ...common, type: op.status, value: output, time: op.end },
    ];
  });
}

export interface WrittenFile {
  readonly layout: string;
  readonly text: string;
  readonly options: ReadOptions;
  /** Whether the file keeps equal timestamps, instead of the order of `separateTimes`. */
  readonly hasTies: boolean;
  /** Whether the layout leaves something out, so that a level may be inconclusive. */
  readonly isPartial: boolean;
}

/** Writes a history in every layout that can express it. The seed selects the spelling. */
export function writeLayouts(
  operations: readonly Generated[],
  kind: Kind,
  seed: number,
): WrittenFile[] {
  const spell = (kind === 'registers' ? REGISTERS : TRANSACTIONS)[seed % 4]!;
  const separate = separateTimes(operations);
  const byTime = (events: Fields[]): Fields[] =>
    events.sort((a, b) => Number(a['time']) - Number(b['time']));
  const events = byTime(listEvents(separate, spell));
  const toRows = (source: readonly Generated[]): Fields[] =>
    source.map((op) => {
      const { f, key, output } = spell(op);
      return {
        client: op.client,
        op: f,
        key,
        value: output,
        start: op.start,
        end: op.end,
        status: op.status,
      };
    });
  const rows = toRows(operations);
  const divided = operations.map((op) => ({
    thread: `t${op.client}`,
    ...spell(op),
    begin: new Date(op.start).toISOString(),
    finish: new Date(op.end).toISOString(),
    status: { ok: 200, fail: 409, info: 503 }[op.status],
  }));
  const structs = operations.map((op) => {
    const { f, key, input, output } = spell(op);
    return {
      ClientId: op.client,
      Input: { f, key, value: input },
      Call: op.start,
      Output: { status: op.status, value: output },
      Return: op.end,
    };
  });
  const toLog = (prefix: string): string =>
    byTime(listEvents(separate, kind === 'registers' ? asPairs : spell))
      .map(
        ({ process, type, f, value }) => prefix + [process, type, f, value].map(toEdn).join('\t'),
      )
      .join('\n');
  const files: WrittenFile[] = [];
  const add = (texts: Record<string, string>, traits: Partial<WrittenFile> = {}): void => {
    for (const [layout, text] of Object.entries(texts))
      files.push({ layout, text, options: {}, hasTies: false, isPartial: false, ...traits });
  };
  const jepsen: ReadOptions = { dialect: { nilRead: 'value' } };
  // A single value cannot show whether a pair is a key and a value.
  const options = { independent: spell === asPairs };
  add({
    'JSON Lines': toLines(events),
    'a JSON array': JSON.stringify(events, null, 1),
    'a JSON object': JSON.stringify({ history: events, seed }),
  });
  add(
    {
      'an EDN vector': toEdn(events),
      'EDN maps': events.map(toEdn).join('\n'),
      'a Jepsen test': toEdn({ history: events }),
    },
    { options: jepsen },
  );
  add(
    { 'events by time': toLines(listEvents(operations, spell)) },
    { options: { order: 'time' }, hasTies: true },
  );
  add(
    {
      rows: toLines(rows),
      'an array of rows': JSON.stringify(rows),
      CSV: toCsv(rows, ','),
      TSV: toCsv(rows, '\t'),
    },
    { options, hasTies: true },
  );
  add({ 'reversed rows': toLines(toRows(separate).reverse()) }, { options });
  add(
    {
      'rows with input and output': toLines(divided),
      'CSV with input and output': toCsv(divided, ';'),
      Porcupine: JSON.stringify({ operations: structs }),
      'Porcupine lines': toLines(structs),
    },
    { hasTies: true },
  );
  add(
    {
      'rows without clients': toLines(
        toRows(separate).map((row) => ({ ...row, client: undefined })),
      ),
    },
    { options, isPartial: true },
  );
  if (events.some(({ lane }) => lane !== undefined)) return files;
  add(
    {
      'history.txt': toLog(''),
      'jepsen.log': toLog('2024-03-01 10:00:01,200{GMT}\tINFO\t[jepsen worker 0] jepsen.util: '),
      "Porcupine's log": toLog('INFO  jepsen.util - '),
    },
    { options: jepsen },
  );
  add(
    { completions: toLines(events.filter(({ type }) => type !== 'invoke')) },
    { options, isPartial: true },
  );
  return files;
}
