import { REPLICA_CHECKS } from '../selfcheck/replica-checks.ts';
import { LOAD_CHECKS } from '../selfcheck/load-checks.ts';
import { QUEUE_CHECKS } from '../selfcheck/queue-checks.ts';
import { checkTheory, type CheckedTheory } from '../selfcheck/theory-check.ts';
import { EXIT } from '../io/exit-codes.ts';
import { print } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';

export interface SelfcheckOptions {
  readonly json?: boolean;
}

const SAMPLES = 12;

/**
 * Implements `splitbrain selfcheck`, which compares simulated measurements with theory. Returns the
 * exit code.
 */
export function selfcheck(options: SelfcheckOptions): number {
  const progress = new ProgressPrinter('auto', options.json === true);
  const all = [...QUEUE_CHECKS, ...LOAD_CHECKS, ...REPLICA_CHECKS];
  const checked = all.map((check, index) => {
    progress.show(`${index + 1} of ${all.length}: ${check.what}`);
    return checkTheory(check, SAMPLES);
  });
  progress.clear();
  const wrong = checked.filter(({ holds }) => !holds).length;
  if (options.json === true) print(JSON.stringify({ checks: checked.map(checkToJson) }, null, 2));
  else {
    for (const check of checked) print(formatCheck(check));
    print(
      `${checked.length - wrong} of ${checked.length} measurements match theory within three standard errors`,
    );
  }
  return wrong === 0 ? EXIT.ok : EXIT.violated;
}

function checkToJson({
  what,
  unit,
  theory,
  formula,
  measured,
  standardError,
  holds,
}: CheckedTheory) {
  return { what, unit, theory, formula, measured, standardError, holds };
}

function formatCheck({ what, unit, theory, measured, formula, holds }: CheckedTheory): string {
  const formatValue = (value: number): string =>
    unit === 'ms' ? `${value.toFixed(2)} ms` : `${(100 * value).toFixed(1)} %`;
  const mark = holds ? '✓' : '✗';
  return `${mark} ${what}\n    theory ${formatValue(theory)}, measured ${formatValue(measured)}   ${formula}`;
}
