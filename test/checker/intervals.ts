import type { History } from '../../src/history/history.ts';
import { op, recorded } from './golden/op.ts';

const STEP = /^\*?(?:c(\d+) )?([\w-]+)(?: ([^=@!\s]+))?(?: =(\S+))?( !)?(?: @(\d+)-(\d*))?$/;

/**
 * Builds a history from operations such as `c1 cas [1,2] ! @3-5; read =2`, with values in JSON.
 * `=` precedes a result, and `!` marks a failure. `@3-` never completes. By default, operation n
 * has its own client and runs from 10n to 10n + 1.
 */
export function parseIntervals(script: string): History {
  const parse = (text: string | undefined): unknown => text && JSON.parse(text);
  return recorded(
    script.split('; ').map((step, at) => {
      const [, client = 100 + at, f, input, output, fails, from = 10 * at, to = 10 * at + 1] =
        STEP.exec(step)!;
      return op(Number(client), f!, Number(from), to === '' ? Infinity : Number(to), {
        input: parse(input),
        output: parse(output),
        fail: fails !== undefined,
      });
    }),
  );
}

/** Lists the operations that a script marks with `*`. */
export const listMarked = (script: string): number[] =>
  script.split('; ').flatMap((step, at) => (step.startsWith('*') ? [at] : []));
