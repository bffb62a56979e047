/** One thing wrong with a scenario file. Lines and columns count from 1; 0 when the place is the whole file. */
export interface ScenarioProblem {
  readonly line: number;
  readonly column: number;
  /** Where in the file's structure: `faults[1].target`. */
  readonly path: string;
  /** What is wrong, and what was expected. */
  readonly message: string;
  /** What to do. */
  readonly fix: string;
}

/** `file:line:column: path: what is wrong`, and what to do on a line of its own. */
export function problemText(
  file: string,
  { line, column, path, message, fix }: ScenarioProblem,
): string {
  const place = line > 0 ? `${file}:${line}:${column}` : file;
  const where = path === '' ? '' : `${path}: `;
  return `${place}: ${where}${message}${fix === '' ? '' : `\n    fix: ${fix}`}`;
}

/**
 * Thrown for an invalid scenario. The message lists each problem with `file:line:column`, and the
 * command line exits with code 64.
 */
export class ScenarioError extends Error {
  readonly file: string;
  readonly problems: readonly ScenarioProblem[];

  constructor(file: string, problems: readonly ScenarioProblem[]) {
    super(problems.map((problem) => problemText(file, problem)).join('\n'));
    this.name = 'ScenarioError';
    this.file = file;
    this.problems = problems;
  }
}
