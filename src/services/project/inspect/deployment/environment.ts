import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';

import { chooseEnvSyntax, readAssignments, type Assignment } from '../../command/env-files.ts';
import { expandReferences } from '../../command/expand-references.ts';
import { findComposeFile } from '../../compose/select-files.ts';
import { compareText, TimeZone } from '../../../../util/index.ts';
import { readOrEmpty, tryRead } from '../try-read.ts';
import type { Deployment, Variables } from './deployment.ts';

const NAMES = ['.env', '.env.development', '.env.local'];
/** Files that the code has to name, such as `.env.stage.dev`. */
const OTHER_NAME = /^\.env\.(\w+\.)?dev(elopment)?(\.local)?$|^config\.env$/;
const EXAMPLE =
  /^\.?env[.-](example|sample|template|dist|defaults?)(-\w+)?$|^\.?(example|sample)\.env$/;
/** Long enough for the libraries that require 32 characters. */
export const PLACEHOLDER = 'a-placeholder-for-simulations-only';

/** The variables of one package. */
export interface Environment {
  /** Relative to the project. */
  readonly file: string | null;
  /** With references such as `${PORT}` expanded. */
  readonly variables: Variables;
  /** Whether references or further files make the values depend on the package that loads them. */
  readonly needsLoader: boolean;
  /** The values that a simulation needs in place of those in the file. */
  readonly overrides: Variables;
}

const isFile = (path: string): boolean =>
  statSync(path, { throwIfNoEntry: false })?.isFile() === true;

function listFiles(folder: string, pattern: RegExp): string[] {
  const names = existsSync(folder) ? readdirSync(folder).sort(compareText) : [];
  return names.filter((name) => pattern.test(name) && isFile(join(folder, name)));
}

/** Lists the examples. The one that fits the Compose file best comes first. */
function listExamples(folder: string): string[] {
  const examples = listFiles(folder, EXAMPLE);
  const compose = examples.length > 1 ? findComposeFile(folder) : null;
  if (compose === null) return examples;
  const used = [...readOrEmpty(compose).matchAll(/\$\{(\w+)|^ {2}([\w-]+):/gm)].map(
    ([, variable, service]) => variable ?? `=${service!}`,
  );
  const count = (name: string): number => {
    const text = readOrEmpty(join(folder, name));
    return used.filter((word) => text.includes(word)).length;
  };
  return examples.sort((one, other) => count(other) - count(one));
}

/** Returns the example from which a missing `.env` is usually copied. */
export function findEnvExample(folder: string): string | undefined {
  return existsSync(join(folder, '.env'))
    ? undefined
    : listExamples(folder).find((name) => readOrEmpty(join(folder, name)) !== '');
}

/** Whether a variable of an environment file comes from the example beside it. */
export function isFromExample({ folder }: Deployment, file: string, variable: string): boolean {
  const parent = join(folder, posix.dirname(file));
  const assignment = new RegExp(`^(?:export )?${RegExp.escape(variable)} *=`, 'm');
  return listExamples(parent).some((name) => assignment.test(readOrEmpty(join(parent, name))));
}

/** Reads the first readable environment file of a package, or else of the project. */
export function readEnvironment(deployment: Deployment, packageFolder: string): Environment {
  const { folder, findings } = deployment;
  const files = [packageFolder, '.']
    .flatMap((parent) =>
      [
        ...NAMES,
        ...listFiles(join(folder, parent), OTHER_NAME),
        ...listExamples(join(folder, parent)),
      ].map((name) => posix.join(parent, name)),
    )
    .filter((path) => isFile(join(folder, path)));
  for (const file of files) {
    const read = (): Environment => readEnvironmentFile(deployment, packageFolder, file, files);
    const environment = tryRead(findings.skipped, file, read);
    if (environment !== null) return environment;
  }
  return { file: null, variables: {}, needsLoader: false, overrides: {} };
}

function readEnvironmentFile(
  { folder, compose }: Deployment,
  packageFolder: string,
  file: string,
  others: readonly string[],
): Environment {
  // Compose also accepts lines that Node.js does not.
  const syntax = compose === null ? chooseEnvSyntax(join(folder, packageFolder)) : 'dotenv';
  const assignments = readAssignments(join(folder, file), syntax);
  const raw = Object.fromEntries(assignments.map(({ name, value }) => [name, value]));
  const variables = expandKnownReferences(assignments);
  const overrides: Record<string, string> = {};
  for (const [name, value] of Object.entries(raw)) {
    if (value === '' && /^(?!.*(CLIENT|APP_SECRET|ACCESS_KEY)).*SECRET/.test(name))
      overrides[name] = PLACEHOLDER;
    else if (name === 'TZ' && TimeZone.find(variables[name]!) === null) overrides[name] = 'UTC';
    // A package that expands references never sees them in an example, whose values are not secret.
    else if (variables[name] !== value && EXAMPLE.test(posix.basename(file)))
      overrides[name] = variables[name]!;
  }
  const hasReferences = Object.keys(raw).some((name) => raw[name] !== variables[name]);
  const isLayered = others.some(
    (other) => other.startsWith(`${file}.`) && NAMES.includes(posix.basename(other)),
  );
  return { file, variables, needsLoader: hasReferences || isLayered, overrides };
}

/** A dollar sign that names no variable of the file is more likely a part of a password. */
function expandKnownReferences(assignments: readonly Assignment[]): Variables {
  const last = new Map(assignments.map((one) => [one.name, one]));
  const values = new Map(assignments.map(({ name, value }) => [name, value]));
  const escapeUnknown = (
    reference: string,
    brace: string,
    name: string,
    operator?: string,
  ): string =>
    values.has(name) || (brace !== '' && operator !== undefined) ? reference : `\\${reference}`;
  const escaped = [...last.values()].map((one) => ({
    ...one,
    value: one.value.replaceAll(/(?<!\\)\$(\{?)(\w+)(:?[-+])?/g, escapeUnknown),
  }));
  expandReferences(escaped, values);
  return Object.fromEntries(values);
}

/** Lists what was changed or assumed about a program's environment. */
export function reportEnvironment(
  { findings }: Deployment,
  { file, overrides }: Environment,
): void {
  if (file === null) return;
  if (posix.basename(file) !== '.env')
    findings.guessed.push(`${file} provides the variables, because there is no .env.`);
  const filled = Object.keys(overrides).filter((name) => overrides[name] === PLACEHOLDER);
  if (filled.length > 0)
    findings.guessed.push(`A placeholder for ${filled.join(', ')}, which ${file} leaves empty.`);
  if ('TZ' in overrides)
    findings.skipped.push(`TZ in ${file}: it is not an IANA time zone name, so UTC is used.`);
}
