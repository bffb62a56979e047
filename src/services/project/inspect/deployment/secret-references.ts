import { join } from 'node:path';

import { readEnvFile } from '../../command/env-files.ts';
import {
  findSecrets,
  isOrdinaryText,
  listShellSecrets,
  maskSecrets,
} from '../../../../util/index.ts';
import { Code, formatAccess, joinText } from '../code.ts';
import type { Deployment } from './deployment.ts';
import { PLACEHOLDER } from './environment.ts';

/**
 * Returns a function that replaces the secrets of these files and of the shell in a variable with
 * expressions that read them. Any other secret is masked, unless the Compose file spells it out.
 */
export function createSecretHider(
  deployment: Deployment,
  files: readonly string[],
): (name: string, text: string) => string | Code {
  const ofFiles = files.flatMap((file) =>
    Object.entries(readEnvFile(join(deployment.folder, file), 'dotenv'))
      .filter(([name, value]) => findSecrets(name, value).length > 0)
      .map(([name, value]) => ({ value, read: () => deployment.readVariable(file, name) })),
  );
  const ofShell = listShellSecrets()
    .filter(([name, value]) => !isOrdinaryText(value) && deployment.composeText.includes(name))
    .map(([name, value]) => ({ value, read: () => new Code(formatAccess('process.env', [name])) }));
  const variables = [...ofFiles, ...ofShell].sort(
    (one, other) => other.value.length - one.value.length,
  );
  const isWritten = (secret: string): boolean =>
    secret === PLACEHOLDER || deployment.composeText.includes(secret);
  const split = (name: string, text: string): (string | Code)[] => {
    const found = variables.find(({ value }) => text.includes(value));
    if (found === undefined) {
      const secrets = findSecrets(name, text);
      const isPublic = isWritten(text) || (secrets.length > 0 && secrets.every(isWritten));
      return [isPublic ? text : maskSecrets(text)];
    }
    const reference = found.read();
    return text
      .split(found.value)
      .flatMap((part, index) => [...(index === 0 ? [] : [reference]), ...split(name, part)]);
  };
  return (name, text) => joinText(...split(name, text));
}
