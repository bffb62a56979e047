import { History, OK } from '../../history/history.ts';
import { ABSENT, NULL_VALUE } from '../../history/value-table.ts';

const PUTS: readonly string[] = ['offer', 'put', 'send', 'produce', 'publish', 'add', 'enqueue'];
const TAKES: readonly string[] = ['poll', 'take', 'receive', 'recv', 'consume', 'dequeue'];
const KNOWN: readonly string[] = ['enqueue', 'dequeue'];

/**
 * Renames pairs such as `offer`/`poll` and `send`/`receive` to `enqueue`/`dequeue`. It does so only
 * if every result is a plain element, because messages of a log come with offsets. `assumption`
 * describes the renaming.
 */
export function normalizeQueueNames(history: History): { history: History; assumption?: string } {
  const { columns, dialect } = history;
  if (!columns.functions.some((name) => TAKES.includes(name))) return { history };
  const used = [...new Set(columns.f)].map((f) => columns.functions[f]!);
  const puts = used.filter((name) => PUTS.includes(name));
  const takes = used.filter((name) => TAKES.includes(name));
  const others = [...puts, ...takes].filter((name) => !KNOWN.includes(name));
  const otherCount = used.length - puts.length - takes.length - (used.includes('peek') ? 1 : 0);
  if (puts.length === 0 || takes.length === 0 || others.length === 0 || otherCount > 0)
    return { history };
  if (!returnsElements(history)) return { history };
  const functions = columns.functions.map((name) =>
    puts.includes(name) ? 'enqueue' : takes.includes(name) ? 'dequeue' : name,
  );
  const renamings = others.map(
    (name) => `${name} as ${puts.includes(name) ? 'enqueue' : 'dequeue'}`,
  );
  return {
    history: new History({ ...columns, functions }, dialect),
    assumption: `Interpreted as a queue: ${renamings.join(', ')}.`,
  };
}

/**
 * Whether every take returned a scalar or a value that was enqueued, and no put returned a
 * position.
 */
function returnsElements({ columns, values, length }: History): boolean {
  const elements = new Set<number>();
  const isTake = columns.functions.map((name) => TAKES.includes(name));
  for (let index = 0; index < length; index++) {
    if (isTake[columns.f[index]!]!) continue;
    const [put, result] = [columns.input[index]!, columns.output[index]!];
    elements.add(put);
    // A put into a log returns the position of the message.
    if (result !== put && result !== NULL_VALUE && typeof values.decode(result) === 'object')
      return false;
  }
  for (let index = 0; index < length; index++) {
    if (!isTake[columns.f[index]!]! || columns.status[index] !== OK) continue;
    const result = columns.output[index]!;
    if (result === NULL_VALUE || result === ABSENT || elements.has(result)) continue;
    if (typeof values.decode(result) === 'object') return false;
  }
  return true;
}
