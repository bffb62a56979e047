// A copy of a services file has a reference in place of each value with a secret:
// `<secret:NAME:fingerprint>`. Its key `secretsFrom` names the original, which has the values.

import { dirname, resolve } from 'node:path';

import {
  addVariables,
  fingerprintSecret,
  getValueAt,
  isMapping,
  isMasked,
  listKnownVariables,
  omit,
  readTextFile,
  SECRET_REFERENCE,
  toVariableName,
  YamlSource,
  type Path,
} from '../../util/index.ts';
import type { Problems } from '../../scenario/spec/problems.ts';
import { getKind } from '../project/files/index.ts';

/** Replaces the values and keys that contain a known secret. `key` is the name of `data`. */
export function insertReferences(data: unknown, key = ''): unknown {
  if (Array.isArray(data))
    return data.map((item: unknown, index) =>
      insertReferences(item, /^--?(\w[\w-]*)$/.exec(String(data[index - 1]))?.[1] ?? key),
    );
  if (isMapping(data))
    return Object.fromEntries(
      Object.entries(data).map(([name, value]) => [
        insertReferences(name, 'name'),
        insertReferences(value, name),
      ]),
    );
  if (typeof data !== 'string' && typeof data !== 'number') return data;
  const variable = [toVariableName(key), String(data)] as const;
  if (SECRET_REFERENCE.test(variable[1]) || !isMasked(variable)) return data;
  // A value from `--set` is in no file, so this command has to remember it.
  addVariables([variable]);
  return `<secret:${variable[0]}:${fingerprintSecret(variable)}>`;
}

/**
 * Reads each value from the original file or from the environment. One that has changed is used
 * with a note, so that a copy survives the rotation of a secret.
 */
export function resolveReferences(
  document: unknown,
  file: string,
  problems: Problems,
): { readonly document: unknown; readonly notes: readonly string[] } {
  if (!isMapping(document)) return { document, notes: [] };
  const { secretsFrom } = document;
  const source = typeof secretsFrom === 'string' ? resolve(dirname(file), secretsFrom) : null;
  const original =
    source !== null && getKind(source) === 'file'
      ? new YamlSource(readTextFile(source), source).value
      : {};
  const notes = new Set<string>();

  const resolveText = (text: string, path: Path, written: readonly unknown[]): string => {
    const [, name, fingerprint] = SECRET_REFERENCE.exec(text) ?? [];
    if (name === undefined) return text;
    const current = [process.env[name], ...written].flatMap((value) =>
      typeof value === 'string' || typeof value === 'number' ? String(value) : [],
    );
    const known = listKnownVariables().flatMap(([one, value]) => (one === name ? value : []));
    const same = [...current, ...known].find(
      (value) => fingerprintSecret([name, value]) === fingerprint,
    );
    const value = same ?? current[0];
    if (value === undefined)
      problems.add(
        path,
        `the secret ${name} is missing, and a copy does not store it`,
        `set ${name} in your shell`,
      );
    else addVariables([[name, value]]);
    if (same === undefined)
      notes.add(
        `The secret ${name} is different from when this copy was written. To use the earlier value, set ${name} in your shell.`,
      );
    return value ?? text;
  };
  const visit = (data: unknown, path: Path): unknown => {
    const written = getValueAt(original, path);
    if (typeof data === 'string') return resolveText(data, path, [written]);
    if (Array.isArray(data)) return data.map((item, index) => visit(item, [...path, index]));
    if (!isMapping(data)) return data;
    const replaced = Object.keys(isMapping(written) ? written : {}).filter((key) => !(key in data));
    return Object.fromEntries(
      Object.entries(data).map(([stored, value]) => {
        const key = resolveText(stored, path, replaced);
        return [key, visit(value, [...path, key])];
      }),
    );
  };
  return { document: visit(omit(document, 'secretsFrom'), []), notes: [...notes] };
}
