import type { RunOutcome } from '../../scenario/run/run-result.ts';

/** What each means: docs/reference/output.md. */
export const EXIT = {
  ok: 0,
  violated: 1,
  inconclusive: 2,
  nondeterministic: 3,
  nothingSelected: 4,
  usage: 64,
  internal: 70,
} as const;

export function exitFor(outcomes: readonly RunOutcome[]): number {
  if (outcomes.includes('failed')) return EXIT.violated;
  return outcomes.includes('inconclusive') ? EXIT.inconclusive : EXIT.ok;
}

/** `3 passed, 1 failed, 0 inconclusive`. */
export function summaryLine(outcomes: readonly RunOutcome[]): string {
  const count = (outcome: RunOutcome): number => outcomes.filter((one) => one === outcome).length;
  return `${count('passed')} passed, ${count('failed')} failed, ${count('inconclusive')} inconclusive`;
}

/** A mistake of the person at the keyboard (exit 64), or nothing found (exit 4): its message is all they need. */
export class CommandError extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode: number = EXIT.usage) {
    super(message);
    this.name = 'CommandError';
    this.exitCode = exitCode;
  }
}
