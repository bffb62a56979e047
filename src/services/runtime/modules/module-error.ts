/** An error as Node's loader throws it: packages ask for its `code`, people read its message. */
export function moduleError(
  code: string,
  message: string,
  kind: ErrorConstructor | TypeErrorConstructor = Error,
  more: Readonly<Record<string, unknown>> = {},
): Error {
  const error = new kind(message);
  // Like Node, the code stands in the first line of the stack, though not in the name.
  const name = error.name;
  Object.defineProperty(error, 'name', { value: `${name} [${code}]`, configurable: true });
  Error.captureStackTrace(error, moduleError);
  const { stack } = error; // made at the first look
  Reflect.deleteProperty(error, 'name');
  error.stack = stack ?? '';
  return Object.assign(error, { code, ...more });
}

/** The name of the package in `express/lib/router` or `@scope/name/file`. */
export function packageNameOf(specifier: string): string {
  return specifier
    .split('/')
    .slice(0, specifier.startsWith('@') ? 2 : 1)
    .join('/');
}

/** What to do about a module that is not there. */
export function adviceFor(specifier: string): string {
  if (/^(?:\.{0,2}\/|\.{1,2}$|file:)/.test(specifier)) return 'Check the path and its spelling.';
  if (specifier.startsWith('#')) return 'Check "imports" in package.json.';
  return `Is it installed? 'npm install ${packageNameOf(specifier)}' adds it to the project.`;
}

/** A syntax error that shows its place as Node does: file and line, the line itself, and a caret. */
export function syntaxErrorAt(
  message: string,
  file: string,
  text: string,
  line: number,
  column: number,
): SyntaxError {
  const error = new SyntaxError(message);
  const shown = text.split('\n', line)[line - 1] ?? '';
  error.stack = `${file}:${line}\n${shown}\n${' '.repeat(column)}^\n\n${error.stack ?? ''}`;
  return error;
}
