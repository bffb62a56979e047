import { basename, relative } from 'node:path';

const MAX_EXCERPT_LENGTH = 60;
interface ErrorPosition {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** The place in the user's code that each error of the loader is about. */
const positions = new WeakMap<object, ErrorPosition>();

/** Creates an error in the format of the Node.js loader, with the `code` that packages check. */
export function moduleError(
  code: string,
  message: string,
  kind: new (message: string) => Error = Error,
  more: Readonly<Record<string, unknown>> = {},
): Error {
  const error = new kind(message);
  // As in Node.js, the code appears in the first line of the stack but not in `name`.
  const name = error.name;
  Object.defineProperty(error, 'name', { value: `${name} [${code}]`, configurable: true });
  Error.captureStackTrace(error, moduleError);
  const { stack } = error; // V8 formats the stack on first access.
  Reflect.deleteProperty(error, 'name');
  error.stack = stack ?? '';
  return Object.assign(error, { code, ...more });
}

/**
 * Extracts the package name from a specifier such as `express/lib/router` or `@scope/name/file`.
 */
export function getPackageName(specifier: string): string {
  return specifier
    .split('/')
    .slice(0, specifier.startsWith('@') ? 2 : 1)
    .join('/');
}

/**
 * Creates a syntax error that shows its location as Node.js does: file and line number, source
 * line, and a caret.
 */
export function syntaxErrorAt(
  message: string,
  file: string,
  text: string,
  line: number,
  column: number,
): SyntaxError {
  const error = new SyntaxError(message);
  const shown = text.split('\n', line)[line - 1] ?? '';
  const place = `${file}:${line}`;
  positions.set(error, { file, line, column });
  error.stack = `${place}\n${shown}\n${' '.repeat(column)}^\n\n${String(error)}\n    at ${place}:${column + 1}`;
  return error;
}

export function findErrorPosition(error: unknown): ErrorPosition | undefined {
  return positions.get(error as object);
}

/** Code that Node.js accepts, but that this loader cannot compile. It is not the user's error. */
export class UnsupportedSyntaxError extends Error {
  /** The code at the place of `cause`, as a user would recognize it. */
  readonly feature: string;

  constructor(file: string, text: string, cause: unknown) {
    const { line, column = 0 } = findErrorPosition(cause) ?? {};
    super(
      `Node.js accepts ${formatPath(file)}${line === undefined ? '' : `:${line}`}, but splitbrain cannot compile it. Write that code in another way, or update splitbrain.`,
      { cause },
    );
    const start = Math.max(0, column - MAX_EXCERPT_LENGTH / 2);
    const excerpt = text.split('\n')[(line ?? 0) - 1]?.slice(start, start + MAX_EXCERPT_LENGTH);
    this.feature =
      excerpt === undefined
        ? `the syntax of ${basename(file)}`
        : `the syntax \`${excerpt.trim()}\``;
  }
}

/** An error at a position in a file. Lines count from 1 and columns from 0. */
export interface SourceProblem {
  readonly line: number;
  readonly column: number;
  readonly problem: string;
}

/** Creates a syntax error whose message alone has the file, the line and the fix. */
export function sourceError(
  file: string,
  text: string,
  { line, column, problem }: SourceProblem,
  fix: string,
): SyntaxError {
  const message = `${formatPath(file)}:${line}: ${problem.replace(/\.$/, '')}. ${fix}`;
  return syntaxErrorAt(message, file, text, line, column);
}

export function formatPath(file: string): string {
  return relative(process.cwd(), file).replaceAll('\\', '/');
}

/**
 * Replaces an error's stack, which has only the loader's frames, with the place where a file names
 * the specifier.
 */
export function pointAtImport<T>(error: T, file: string, text: string, specifier: string): T {
  const offsets = ["'", '"'].map((quote) => text.indexOf(quote + specifier + quote));
  const offset = offsets.find((each) => each >= 0);
  if (offset === undefined || !(error instanceof Error)) return error;
  const lines = text.slice(0, offset).split('\n');
  const [header = ''] = (error.stack ?? '').split('\n    at ');
  positions.set(error, { file, line: lines.length, column: lines.at(-1)!.length });
  error.stack = `${header}\n    at ${file}:${lines.length}:${lines.at(-1)!.length + 1}`;
  return error;
}
