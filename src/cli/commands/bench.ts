import { BENCHMARKS } from '../../bench/index.ts';
import { formatTable } from '../../util/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { print, printLines, printStderr } from '../io/output.ts';

export interface BenchOptions {
  readonly json?: boolean;
  readonly quick?: boolean;
}

/** Implements `splitbrain bench`. */
export async function bench(name: string, options: BenchOptions): Promise<void> {
  if (!Object.hasOwn(BENCHMARKS, name))
    throw new CommandError(
      `unknown benchmark "${name}": expected ${Object.keys(BENCHMARKS).join(', ')}`,
    );
  const { run, format } = BENCHMARKS[name]!;
  const { json = false, quick = false } = options;
  if (!json && format === undefined)
    printStderr(
      `bench ${name}: this can take a few minutes, and other load on the machine affects the results`,
    );
  // With --json, stdout holds one object, so the rows of a table go to stderr.
  const metrics = await run({ quick, printRow: json ? printStderr : print });
  if (json) print(JSON.stringify({ bench: name, metrics }, null, 2));
  else if (format !== undefined) printLines(format(metrics));
  else
    printLines(
      formatTable(Object.entries(metrics).map(([key, value]) => [key, formatMetric(value)])),
    );
}

function formatMetric(value: number): string {
  if (Number.isInteger(value)) return String(value);
  return value >= 1000 ? Math.round(value).toLocaleString('en-US') : value.toPrecision(3);
}
