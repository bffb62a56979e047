import { dirname } from 'node:path/posix';

import { AmbientGuard } from '../../../sim/index.ts';
import { listImportMetaKeys } from './host-loader.ts';
import type { Reject } from './loader-interfaces.ts';
import { fileUrlToPosixPath } from '../../node-internals/index.ts';

/** The keys that are simulated. A module from a `data:` URL lacks the first two. */
const KEYS: readonly PropertyKey[] = ['dirname', 'filename', 'main', 'resolve', 'url'];

export interface ImportMetaSource {
  /** As the process sees it. */
  readonly url: string;
  readonly isMain: boolean;
  readonly resolve: (specifier: string) => string;
  readonly reject: Reject;
}

/** Creates a module's `import.meta`. Reading any other key that Node.js has is refused. */
export function createImportMeta(
  { url, isMain, resolve, reject }: ImportMetaSource,
  hostKeys: readonly PropertyKey[] = AmbientGuard.runUnguarded(listImportMetaKeys),
): object {
  const filename = url.startsWith('file:') ? fileUrlToPosixPath(url) : null;
  const meta = {
    __proto__: null,
    ...(filename !== null && { dirname: dirname(filename), filename }),
    main: isMain,
    resolve(specifier: unknown, _parent?: unknown): string {
      try {
        return resolve(String(specifier));
      } catch (error) {
        // Node.js returns the URL even if it names a directory, or nothing.
        const { url: found } = error as { readonly url?: unknown };
        if (typeof found === 'string') return found;
        throw error;
      }
    },
    url,
  };
  for (const key of hostKeys)
    if (!KEYS.includes(key))
      Object.defineProperty(meta, key, {
        get: () => reject(`import.meta.${String(key)}`, 'Avoid it, or update splitbrain.'),
      });
  return meta;
}
