// Finds the secrets in a file by patterns, because a program may read any format.

import { findSecrets, isSecretName, listUrlPasswords, toWords } from './find-secrets.ts';
import { listGenerated } from './generated-text.ts';

const NAME = String.raw`[A-Za-z_][\w.-]{0,79}`;
/** `"key":`, `key: `, `key=`, `<key>`, and `key" value=` in a list of settings. */
const KEY = new RegExp(
  String.raw`(?<![\w./@-])(${NAME})(?:["']?[\s,]{1,40}["']?[vV]alue)?(?:\\?["'][ \t]*[:=]|[ \t]*(?:=|:(?=\s))|(?<=<[\w.:-]{1,80})>)`,
  'g',
);
const QUOTED = /\s{0,80}\\?(?:"((?:\\.|[^"\\\n]){1,4096}?)\\?"|'([^'\n]{1,4096})')/y;
/** The multi-line strings of TOML, and CDATA. */
const LONG_QUOTED = /\s{0,80}(?:("""|'{3})([^]{1,4096}?)\1|<!\[CDATA\[([^]{1,4096}?)\]\]>)/y;
const UNQUOTED = /[ \t]*([^\s"'<>$[{|=][^\r\n"<]{0,256})/y;
/** A line such as `requirepass value`. */
const DIRECTIVE = new RegExp(
  String.raw`^[ \t]*(${NAME})[ \t]+("[^"\n]+"|[^\s=:{]\S*)[ \t]*$`,
  'gm',
);
const TABLE_HEADING = /^[\w ".-]{0,80}([,;\t])[\w ".,;\t()/-]*\r?\n/;
const NETRC = /^(?:machine[ \t]+\S|default\s+login\s)/m;
const NETRC_PASSWORD = /\b(password)\s+("[^"\n]+"|\S+)/g;
const ENTITIES: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
};
const PRIVATE_KEY = /PRIVATE KEY-----([^-]+)/g;
/** A reference, a version in a lock file, a literal of JSON, or a message for the user. */
const NOT_A_VALUE =
  /\$\{|\{\{|^[\^~<>=]*\d+\.[\dx]+\.[\dx]|^null$|^\p{Lu}[\p{L}'’]*(?:[ ,]+[\p{L}'’-]+)+[.!?…:]*$/u;

/** Lists the secrets in a data file that a name or a label gives away, without its structure. */
export function scanText(fileName: string, text: string): string[] {
  const name = fileName.split(/(?<=.)\.(?=\w+$)/).findLast(isSecretName);
  const isSecretFile = name !== undefined;
  return [
    ...listUrlPasswords(text),
    ...[...listNamedValues(text), ...listDirectives(text), ...listColumns(text)].flatMap(
      findInSetting,
    ),
    ...[...text.matchAll(PRIVATE_KEY)].flatMap(([, key]) => key!.split(/(?:\s|\\[nr])+/)),
    ...(isSecretFile && isOneValue(name, text.trim()) ? findSecrets(name, text.trim()) : []),
  ];
}

export function findInSetting([key, value]: readonly [string, string]): string[] {
  return NOT_A_VALUE.test(value) ? [] : findSecrets(key, value);
}

/** `password.txt` may hold several words, but those of `password-reset.txt` are a message. */
function isOneValue(name: string, text: string): boolean {
  if (/^[[{<]|\n/.test(text)) return false;
  if (!/\s/.test(text)) return true;
  return isSecretName(toWords(name).split('_').at(-1)!) && !/^[\w.-]+(?:: | ?=)/.test(text);
}

/** Lists the secrets that only a space separates from their names. */
function listDirectives(text: string): [key: string, value: string][] {
  return [...text.matchAll(NETRC.test(text) ? NETRC_PASSWORD : DIRECTIVE)]
    .filter(([, key]) => isSecretKey(key!))
    .map(([, key, value]) => [key!, value!.replace(/^"(.*)"$/, '$1')]);
}

/** Lists the cells of a table that have a secret's name as their heading. */
function listColumns(text: string): [key: string, value: string][] {
  const separator = TABLE_HEADING.exec(text)?.[1];
  if (separator === undefined) return [];
  const cell = new RegExp(`(?:^|${separator}) *(?:"((?:[^"]|"")*)"|([^${separator}]*))`, 'g');
  const split = (line: string): string[] =>
    Array.from(
      ` ${line}`.matchAll(cell),
      ([, quoted, plain]) => quoted?.replaceAll('""', '"') ?? plain!.trim(),
    );
  const names = split(/.*/.exec(text)![0]).map((name) => name.replaceAll(' ', '_'));
  if (!names.some(isSecretKey)) return [];
  return text
    .split(/\r?\n/)
    .slice(1)
    .flatMap((line) =>
      split(line).flatMap((value, at): [string, string][] =>
        isSecretKey(names[at] ?? '') ? [[names[at]!, value]] : [],
      ),
    );
}

/** In data, a bare `key` is nearly always that of a map. */
function isSecretKey(key: string): boolean {
  return !/^keys?$/i.test(key) && isSecretName(key);
}

// Literals in the user's code. One becomes a secret when a call uses it as a credential.
const generatedLiterals = new Set<string>();
const namedLiterals = new Set<string>();

/** Code is full of constants and test data, so a literal needs both a secret's name and its form. */
export function scanSource(text: string): string[] {
  const named = listNamedValues(text, true).map(([, value]) => value);
  for (const value of named) namedLiterals.add(value);
  for (const word of listGenerated(text)) generatedLiterals.add(word);
  return [...listUrlPasswords(text), ...named.flatMap(listGenerated)];
}

/** Whether the user's code spells out a generated part of this value, so that no run has made it. */
export function isWrittenInSource(value: string): boolean {
  return listGenerated(value).some((word) => generatedLiterals.has(word));
}

/** Lists the strings that the user's code assigns to the name of a secret. */
export function listNamedLiterals(): ReadonlySet<string> {
  return namedLiterals;
}

function listNamedValues(text: string, needsQuotes = false): [key: string, value: string][] {
  const found: [string, string][] = [];
  let lineEnd = 0;
  for (const { 0: match, 1: key, index } of text.matchAll(KEY)) {
    // `findSecrets` finds the parameters inside the previous value.
    if (index + match.length < lineEnd && match.endsWith('=')) continue;
    if (!isSecretKey(key!)) continue;
    LONG_QUOTED.lastIndex = QUOTED.lastIndex = UNQUOTED.lastIndex = index + match.length;
    const [, quotes, long, data] = LONG_QUOTED.exec(text) ?? [];
    if (long !== undefined || data !== undefined) {
      const whole = (long ?? data!).trim();
      // In TOML, a backslash at the end of a line joins it to the next.
      found.push([key!, quotes === '"""' ? unescape(whole.replaceAll(/\\\r?\n\s*/g, '')) : whole]);
      continue;
    }
    const quoted = QUOTED.exec(text);
    const line = quoted !== null || needsQuotes ? undefined : UNQUOTED.exec(text)?.[1];
    if (line !== undefined) lineEnd = UNQUOTED.lastIndex;
    const value = quoted?.[1] ?? quoted?.[2] ?? line?.replace(/\s#.*/, '').trim();
    if (value === undefined || NOT_A_VALUE.test(value)) continue;
    // Without quotes, the next setting may follow on the same line.
    const first = value.split(/[\s,;&}]/, 1)[0]!;
    const values =
      quoted !== null ? [unescape(value)] : /["']:$/.test(match) ? [first] : [value, first];
    // A properties file may escape any character.
    if (quoted === null && value.includes('\\')) values.push(value.replaceAll(/\\(.)/g, '$1'));
    if (value.includes('&')) values.push(decodeEntities(value));
    for (const one of values) if (!NOT_A_VALUE.test(one)) found.push([key!, one]);
  }
  return found;
}

function decodeEntities(text: string): string {
  return text.replaceAll(
    /&(?:(amp|lt|gt|quot|apos)|#(\d{1,5}|x[\dA-Fa-f]{1,4}));/g,
    (_, name?: string, code?: string) =>
      name === undefined ? String.fromCodePoint(Number(`0${code!}`)) : ENTITIES[name]!,
  );
}

function unescape(text: string): string {
  try {
    return JSON.parse(`"${text}"`) as string;
  } catch {
    return text;
  }
}
