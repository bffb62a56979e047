/** Bytes that are no text that this program reads: the line, what was found, what was expected, and what to do. */
export class TextError extends Error {
  /** From 1. */
  readonly line: number;
  readonly problem: string;
  readonly expected: string;
  readonly fix: string;

  constructor(line: number, problem: string, expected: string, fix: string) {
    super(`line ${line}: ${problem}; expected ${expected}. ${fix}`);
    this.name = 'TextError';
    this.line = line;
    this.problem = problem;
    this.expected = expected;
    this.fix = fix;
  }
}
