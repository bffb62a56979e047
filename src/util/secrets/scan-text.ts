// Finds the secrets in a file without parsing it, because a program may read any format.

import { findSecrets, isSecretName, listUrlPasswords } from './find-secrets.ts';
import { listGenerated, visitGenerated } from './generated-text.ts';

/** More generated values of one length under one key are the IDs or checksums of a data set. */
export const MAX_ALIKE_VALUES = 100;

const NAME = String.raw`[A-Za-z_][\w.-]{0,79}`;
/** `"key":`, `key: `, `key=`, `<key>`, and `key" value=` in a list of settings. */
const KEY = new RegExp(
  String.raw`(?<![\w./@-])(${NAME})(?:["']?\s{1,40}value)?(?:\\?["'][ \t]*[:=]|[ \t]*(?:=|:(?=\s))|(?<=<[\w.:-]{1,80})>)`,
  'g',
);
const KEY_BEFORE = new RegExp(String.raw`(?<=(${NAME})["']? ?[:=>][ \t]{0,8}["']?)`, 'y');
const QUOTED = /\s{0,80}\\?(?:"((?:\\.|[^"\\\n]){1,4096}?)\\?"|'([^'\n]{1,4096})')/y;
/** It may follow the header of a YAML block. */
const UNQUOTED = /[ \t]*(?:[|>][-+]?\s+)?([^\s"'<>$[{|=][^\r\n"<]{0,256})/y;
const PRIVATE_KEY = /PRIVATE KEY-----([^-]+)/g;
/** A reference, a version in a lock file, a literal of JSON, or a message for the user. */
const NOT_A_VALUE =
  /\$\{|\{\{|^[\^~<>=]*\d+\.[\dx]+\.[\dx]|^null$|^\p{Lu}[\p{L}'’]*(?:[ ,]+[\p{L}'’-]+)+[.!?…:]*$/u;

/** Lists the secrets in a data file. `name` is the file's name without its extension. */
export function scanData(name: string, text: string): string[] {
  const isSecretFile = isSecretName(name);
  const alike = new Map<string, Set<string>>();
  const secrets = listUrlPasswords(text);
  visitGenerated(text, (word, at) => {
    KEY_BEFORE.lastIndex = at;
    const key = KEY_BEFORE.exec(text)?.[1];
    const group = `${key ?? ''} ${word.length}`;
    const words = alike.get(group) ?? new Set();
    if (key === undefined ? isSecretFile : isSecretName(key)) secrets.push(word);
    else if (words.size <= MAX_ALIKE_VALUES) alike.set(group, words.add(word));
  });
  return [
    ...secrets,
    ...[...alike.values()].flatMap((words) => (words.size > MAX_ALIKE_VALUES ? [] : [...words])),
    ...listNamedValues(text).flatMap(([key, value]) => findSecrets(key, value)),
    ...[...text.matchAll(PRIVATE_KEY)].flatMap(([, key]) => key!.split(/(?:\s|\\[nr])+/)),
    ...(isSecretFile && /^[^\s[{<]\S*\s*$/.test(text) ? findSecrets(name, text.trim()) : []),
  ];
}

// What the user's code spells out. It becomes a secret when a call uses it as a credential.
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
    // In data, a bare `key` is nearly always that of a map.
    if (/^keys?$/i.test(key!) || !isSecretName(key!)) continue;
    QUOTED.lastIndex = UNQUOTED.lastIndex = index + match.length;
    const quoted = QUOTED.exec(text);
    const line = quoted !== null || needsQuotes ? undefined : UNQUOTED.exec(text)?.[1];
    if (line !== undefined) lineEnd = UNQUOTED.lastIndex;
    const value = quoted?.[1] ?? quoted?.[2] ?? line?.replace(/\s#.*/, '').trim();
    if (value === undefined || NOT_A_VALUE.test(value)) continue;
    // Without quotes, the next setting may follow on the same line.
    const first = value.split(/[\s,;&}]/, 1)[0]!;
    const values =
      quoted !== null ? [unescape(value)] : /["']:$/.test(match) ? [first] : [value, first];
    for (const one of values) if (!NOT_A_VALUE.test(one)) found.push([key!, one]);
  }
  return found;
}

function unescape(text: string): string {
  try {
    return JSON.parse(`"${text}"`) as string;
  } catch {
    return text;
  }
}
