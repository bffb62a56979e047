import { parseHistory } from '../../../src/history/formats/read-history.ts';
import type { History } from '../../../src/history/history.ts';

/**
 * One operation with EDN values: the process, the name, the argument, the result and the outcome
 * (`none` if it never completed).
 */
export type Step = readonly [
  process: number,
  f: string,
  input: string,
  output?: string,
  end?: 'ok' | 'fail' | 'info' | 'none',
];

/** Builds a sequential history in EDN, with a nemesis event inside each operation. */
export function sequence(...steps: readonly Step[]): History {
  const lines = steps.flatMap(([process, f, input, output = input, end = 'ok']) => [
    `{:type :invoke, :process ${process}, :f :${f}, :value ${input}}`,
    '{:type :info, :process :nemesis, :f :start, :value nil}',
    ...(end === 'none' ? [] : [`{:type :${end}, :process ${process}, :f :${f}, :value ${output}}`]),
  ]);
  return parseHistory(lines.join('\n')).history;
}
