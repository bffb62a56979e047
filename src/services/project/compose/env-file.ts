// Compose has its own dialect of environment files. Unlike that of `node --env-file`, it
// interpolates variables, and `#` starts a comment only after a space.
import { addVariables } from '../../../util/index.ts';
import { rejectAt, type Place, type Text } from './compose-value.ts';
import { Interpolator, type Variables } from './interpolate.ts';
import { getKind, showPath } from '../files/index.ts';
import { readLimitedInput } from './read-input.ts';

export interface Variable extends Text {
  readonly place: Place;
}

const IGNORED = /(?:\s+|#[^\n]*)*/y;
const NAME = /(?:export[^\S\n]+)?([\p{L}\p{N}_.[\]-]*)[^\S\n]*(?:([=:])[^\S\n]*|(?=\n|$))/uy;
const VALUE = /"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|(?!["'])[^\n]*/sy;
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
  '"': '"',
  $: '$$',
};

/**
 * Adds the variables of a file to `found`. A reference, and a name without a value, see `outer`
 * before `found`.
 */
export function readEnvFile(file: string, outer: Variables, found: Map<string, Variable>): void {
  const interpolator = new Interpolator((name) => outer(name) ?? found.get(name));
  const text = readLimitedInput(file);
  let [offset, line] = [0, 1];
  const take = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = offset;
    const match = pattern.exec(text);
    offset += match?.[0].length ?? 0;
    line += (match?.[0].split('\n').length ?? 1) - 1;
    return match;
  };
  for (take(IGNORED); offset < text.length; take(IGNORED)) {
    const place = { file, line, column: 1, path: '' };
    const [, name, separator] = take(NAME) ?? [];
    if (name === undefined)
      rejectAt(place, 'expected NAME=value', 'correct the line, or start it with # for a comment');
    let value = separator === undefined ? outer(name) : undefined;
    if (separator !== undefined) {
      const [plain, double, single] = take(VALUE) ?? [];
      if (plain === undefined)
        rejectAt(
          place,
          `the value of ${name} has no closing quote`,
          `add the missing ${text[offset]!}`,
        );
      const source = double === undefined ? plain.split(' #', 1)[0]!.trimEnd() : unescape(double);
      value =
        single === undefined
          ? interpolator.interpolate(source, place)
          : { text: single.replaceAll(/\\./gs, (escape) => (escape === "\\'" ? "'" : escape)) };
    }
    if (value !== undefined) addVariable(found, name, { ...value, place });
  }
}

/** Like {@link readEnvFile}, for the format of `docker run --env-file`, which has no quotes. */
export function readRawEnvFile(file: string, outer: Variables, found: Map<string, Variable>): void {
  for (const [index, line] of readLimitedInput(file).split('\n').entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const place = { file, line: index + 1, column: 1, path: '' };
    const [, name, text] = /^\s*([^\s=]+)(?:=(.*))?$/s.exec(line) ?? [];
    if (name === undefined)
      rejectAt(place, 'expected NAME=value', 'remove the spaces from the name');
    const value = text === undefined ? outer(name) : { text };
    if (value !== undefined) addVariable(found, name, { ...value, place });
  }
}

function addVariable(found: Map<string, Variable>, name: string, variable: Variable): void {
  if (name === '') return;
  found.set(name, variable);
  addVariables([[name, variable.text]]);
}

/** Adds the variables of those files that exist. `outer` takes precedence over them. */
export function withEnvFiles(outer: Variables, files: readonly string[]): Variables {
  const found = new Map<string, Variable>();
  const variables: Variables = (name) => outer(name) ?? found.get(name);
  for (const file of files) if (getKind(file) === 'file') readEnvFile(file, outer, found);
  return variables;
}

/** Returns the fix for a missing environment file, if the project has a template for it. */
export function adviseCopying(file: string): string | undefined {
  const template = ['.example', '.sample', '.template', '.dist']
    .map((suffix) => file + suffix)
    .find((candidate) => getKind(candidate) === 'file');
  if (template === undefined || getKind(file) !== null) return undefined;
  return `copy ${showPath(template)} to ${showPath(file)}`;
}

function unescape(text: string): string {
  return text.replaceAll(/\\(?:0([0-3][0-7]{2})|(.))/g, (escape, octal?: string, letter = '') =>
    octal === undefined
      ? (ESCAPES[letter as string] ?? escape)
      : String.fromCharCode(parseInt(octal, 8)),
  );
}
