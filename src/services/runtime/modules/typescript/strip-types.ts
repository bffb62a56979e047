import { ContentCache } from '../content-cache.ts';
import { stripTypesOnHost } from '../host-loader.ts';
import { moduleError } from '../module-error.ts';
import { isInstalled } from './source-files.ts';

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
      // The stack starts with the line and an excerpt. Its frames are the host's.
      const failure = error as NodeJS.ErrnoException;
      const [, line, excerpt] = /^.*:(\d+)\n([^]*?)\n {4}at /.exec(failure.stack ?? '') ?? [];
      const advice =
        failure.code === 'ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX' ? `\n${LOADER_ADVICE}` : '';
      if (line !== undefined)
        failure.stack = `${path}:${line}\n${excerpt}${advice}\n    at ${path}:${line}:1`;
      throw failure;
    }
  });
}
