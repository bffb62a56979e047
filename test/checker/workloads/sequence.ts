import { parseHistory } from '../../../src/history/formats/read-history.ts';
import type { History } from '../../../src/history/history.ts';

/** An operation in Jepsen's words: process, function, argument, answer, and how it ended (`none`: never). */
export type Step = readonly [
  process: number,
  f: string,
  input: string,
  output?: string,
  end?: 'ok' | 'fail' | 'info' | 'none',
];

/** A recorded history: one operation after the other, with the lines of a nemesis between them. */
export function sequence(...steps: readonly Step[]): History {
  const lines = steps.flatMap(([process, f, input, output = input, end = 'ok']) => [
    `{:type :invoke, :process ${process}, :f :${f}, :value ${input}}`,
    '{:type :info, :process :nemesis, :f :start, :value nil}',
    ...(end === 'none' ? [] : [`{:type :${end}, :process ${process}, :f :${f}, :value ${output}}`]),
  ]);
  return parseHistory(lines.join('\n')).history;
}
