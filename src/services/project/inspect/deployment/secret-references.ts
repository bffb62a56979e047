import { join } from 'node:path';

import { readEnvFile } from '../../command/env-files.ts';
import { findSecrets, maskSecrets } from '../../../../util/index.ts';
import { joinText, type Code } from '../code.ts';
import type { Deployment } from './deployment.ts';

/**
 * Returns a function that replaces the secret values of these files in a text with expressions that
 * read them. A secret that no expression can read is masked.
 */
export function createSecretHider(
  deployment: Deployment,
  files: readonly string[],
): (text: string) => string | Code {
  const variables = files
    .flatMap((file) =>
      Object.entries(readEnvFile(join(deployment.folder, file), 'dotenv')).map(([name, value]) => ({
        file,
        name,
        value,
      })),
    )
    .filter(({ name, value }) => findSecrets(name, value).length > 0)
    .sort((one, other) => other.value.length - one.value.length);
  const split = (text: string): (string | Code)[] => {
    const found = variables.find(({ value }) => text.includes(value));
    if (found === undefined) return [maskSecrets(text)];
    const reference = deployment.readVariable(found.file, found.name);
    return text
      .split(found.value)
      .flatMap((part, index) => [...(index === 0 ? [] : [reference]), ...split(part)]);
  };
  return (text) => joinText(...split(text));
}
