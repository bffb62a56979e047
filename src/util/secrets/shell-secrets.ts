import { findSecrets } from './find-secrets.ts';
import { listValues } from './list-variables.ts';
import type { EnvEntry } from './mask-secrets.ts';

const URL_WITH_PASSWORD = /:\/\/[^\s/:@]*:[^\s/]+@/;

/**
 * Lists the secrets of the shell, which the user's code may put anywhere. A value that only looks
 * generated does not count, because a shell has many, such as the hash of a commit.
 */
export function listShellSecrets(): EnvEntry[] {
  return listValues(process.env).filter(
    ([name, value]) =>
      name !== 'PWD' && (findSecrets(name, 'x').length > 0 || URL_WITH_PASSWORD.test(value)),
  );
}
