import { ContentCache } from '../content-cache.ts';
import { stripTypesOnHost } from '../host-loader.ts';
import { findErrorPosition, moduleError, syntaxErrorAt } from '../module-error.ts';
import { isInstalled, isTypeScript } from './source-files.ts';

/** The fix for a program that needs more than Node.js does with TypeScript. */
export const LOADER_ADVICE =
  'Node.js only strips types. To compile the program by its tsconfig.json, start it with `tsx` or `node --import tsx`.';

const stripped = new ContentCache<string>();

/**
 * Replaces the types with spaces, as Node.js does when it loads the file, so positions stay.
 * @throws the error that Node.js would throw.
 */
export function stripTypes(path: string, text: string): string {
  if (isInstalled(path))
    throw moduleError(
      'ERR_UNSUPPORTED_NODE_MODULES_TYPE_STRIPPING',
      `Stripping types is currently unsupported for files under node_modules, for "${path}"`,
    );
  return stripped.get(path, text, () => {
    try {
      return stripTypesOnHost(text);
    } catch (error) {
      // Only the start of the stack has the line. Its frames are the host's.
      const { code, message, stack = '' } = error as NodeJS.ErrnoException;
      const line = /^:(\d+)\n/.exec(stack)?.[1];
      if (line === undefined) throw error;
      throw Object.assign(syntaxErrorAt(message, path, text, Number(line), 0), { code });
    }
  });
}

/** Adds the fix to an uncaught error about syntax, or an imported type, that a compiler may accept. */
export function adviseLoader(error: Error): void {
  const isAboutSource =
    error.name === 'SyntaxError' && isTypeScript(findErrorPosition(error)?.file ?? '');
  if (isAboutSource && !error.message.includes(LOADER_ADVICE))
    error.message += `. ${LOADER_ADVICE}`;
}
