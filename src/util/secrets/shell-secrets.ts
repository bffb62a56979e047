import { statSync } from 'node:fs';
import { delimiter, isAbsolute } from 'node:path';

import { findSecrets, isSecretName, listUrlPasswords } from './find-secrets.ts';
import { listValues } from './list-variables.ts';
import { addSecrets, addVariables, type EnvEntry } from './mask-secrets.ts';

/**
 * Lists the variables of the shell that are certainly secret. A stored run may depend on these, but
 * not on those that only look generated, such as the hash of a commit.
 */
export function listShellSecrets(): EnvEntry[] {
  return listValues(process.env).filter(
    ([name, value]) => name !== 'PWD' && (isSecretName(name) || listUrlPasswords(value).length > 0),
  );
}

/** Masks the secrets of the shell, which the user's code may put anywhere. */
export function addShellSecrets(): void {
  addVariables(listShellSecrets());
  for (const [, value] of listValues(process.env)) {
    const secrets = findSecrets('', value, false);
    if (secrets.length > 0 && !isLocation(value)) addSecrets(secrets);
  }
}

/** Output has to name the files of this machine, even in a directory with a generated name. */
function isLocation(value: string): boolean {
  try {
    return value
      .split(delimiter)
      .some((path) => isAbsolute(path) && statSync(path, { throwIfNoEntry: false }) !== undefined);
  } catch {
    return false;
  }
}
