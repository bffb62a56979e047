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

  constructor(place: SourcePlace, problem: string, expected: string, fix: string) {
    super(`${placeText(place)}${problem}; expected ${expected}. ${fix}`);
    this.name = 'HistoryError';
    this.file = place.file;
    this.line = place.line;
    this.column = place.column;
    this.problem = problem;
    this.expected = expected;
    this.fix = fix;
  }
}

function placeText(place: SourcePlace): string {
  const numbers =
    place.line === undefined
      ? ''
      : place.column === undefined
        ? `${place.line}`
        : `${place.line}:${place.column}`;
  if (place.file !== undefined)
    return numbers === '' ? `${place.file}: ` : `${place.file}:${numbers}: `;
  return numbers === '' ? '' : `line ${numbers.replace(':', ', column ')}: `;
}
