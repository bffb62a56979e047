/** A position in a file. Lines and columns start at 1. */
export interface SourcePlace {
  readonly file?: string | undefined;
  readonly line?: number | undefined;
  readonly column?: number | undefined;
}

/**
 * Thrown for a malformed history. The message gives the position, the problem and the fix, and the
 * command line exits with code 64.
 */
export class HistoryError extends Error {
  readonly file: string | undefined;
  readonly line: number | undefined;
  readonly column: number | undefined;
  readonly problem: string;
  readonly expected: string;
  readonly fix: string;

  constructor(position: SourcePlace, problem: string, expected: string, fix: string) {
    super(`${formatPosition(position)}${problem}; expected ${expected}. ${fix}`);
    this.name = 'HistoryError';
    this.file = position.file;
    this.line = position.line;
    this.column = position.column;
    this.problem = problem;
    this.expected = expected;
    this.fix = fix;
  }
}

function formatPosition(position: SourcePlace): string {
  const numbers =
    position.line === undefined
      ? ''
      : position.column === undefined
        ? `${position.line}`
        : `${position.line}:${position.column}`;
  if (position.file !== undefined)
    return numbers === '' ? `${position.file}: ` : `${position.file}:${numbers}: `;
  return numbers === '' ? '' : `line ${numbers.replace(':', ', column ')}: `;
}
