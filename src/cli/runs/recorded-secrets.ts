// Compares the secrets of a stored run with the current ones.

import { existsSync } from 'node:fs';
import { parse } from 'yaml';

import {
  describeSecretChange,
  fingerprintSecrets,
  type RunEnvironment,
  type RunOrigin,
  type Scenario,
} from '../../scenario/index.ts';
import { readExpectation } from '../inputs/corpus-files.ts';
import { readSource } from '../inputs/find-scenarios.ts';
import { printStderr } from '../io/output.ts';

/** Returns the fingerprints of a shrunk file or a corpus entry. The file must be valid. */
export function readRecordedSecrets(file: string): RunEnvironment | undefined {
  const expectFile = file.replace(/\.yaml$/, '.expect.json');
  if (expectFile !== file && existsSync(expectFile))
    return readExpectation({ expectFile }).environment;
  const source = readSource(file);
  if (typeof source !== 'string' || !source.includes('secrets')) return undefined;
  return (parse(source) as { readonly origin?: RunOrigin }).origin?.secrets;
}

/** The run goes on, because it may not depend on the secret, and a fix may have removed it. */
export function warnIfSecretsDiffer(
  place: string,
  recorded: RunEnvironment | undefined,
  { subject }: Scenario,
): void {
  if (recorded === undefined) return;
  const change = describeSecretChange(recorded, fingerprintSecrets(subject));
  if (change !== null) printStderr(`warning: ${place}: ${change}`);
}
