// Reads the values that single lines do not show: lists, maps, and strings with several lines.

import { createScanner } from 'jsonc-parser';
import { isMap, isScalar, isSeq, parseDocument } from 'yaml';

import { isSecretName, toWords } from './find-secrets.ts';

/** The nearest secret's name above a value, and the keys between the two. */
interface Place {
  readonly name: string;
  readonly key?: string;
  readonly depth: number;
  readonly isInList: boolean;
}

type Visit = (place: Place | undefined, value: string) => void;

const JSON_START = /^\s*(?:\/\/.*\n\s*){0,100}(?:\{(?!\{)|\[\s*["{])/;
const YAML_KEY = /(?<![\w.-])([\w.-]{1,80})["']?:(?=\s|$)/g;
const TOML_COLLECTION = /^[ \t]*([\w.-]{1,80})[ \t]*=[ \t]*[[{]/;
const TOML_TABLE = /^\[([\w.-]{1,80})\]\s*$/;
const PHRASE = /^\p{L}+(?:(?: \p{L}+){2,}|(?:-\p{L}+){3,})$/u;

/** Lists the strings under a secret's name in JSON, YAML or TOML, each with that name. */
export function listNestedValues(text: string): [name: string, value: string][] {
  const found: [string, string][] = [];
  const visit: Visit = (place, value) => {
    if (place === undefined || !isSecretAt(place, value)) return;
    // A program may use one line of a block.
    const lines = value.split('\n').filter((line) => !line.startsWith('-----'));
    for (const one of new Set([value, ...lines])) found.push([place.name, one.trim()]);
  };
  if (JSON_START.test(text)) visitJson(text, visit);
  else
    for (const block of listBlocks(text))
      visitYaml(
        parseDocument(block, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false })
          .contents,
        undefined,
        visit,
      );
  return found;
}

/** `passwords` holds only secrets. `auth` and `keys` hold settings too, so there the form decides. */
function isSecretAt({ name, key, depth, isInList }: Place, value: string): boolean {
  const isBareKey = /^keys?$/i.test(name);
  if (depth === 0 && !isBareKey) return true;
  if (depth === 0 && !isInList) return false;
  const lastWord = toWords(name).split('_').at(-1)!;
  const holdsSecrets =
    !isBareKey && isSecretName(lastWord) && /(?:s|password|secret)$/.test(lastWord);
  const isSetting = key !== undefined && !isSecretName(`secret_${key}`);
  if (holdsSecrets && depth === 1 && !isSetting) return true;
  if ((holdsSecrets || depth === 0) && PHRASE.test(value)) return true;
  if (!/^\S{8,}$/.test(value) || !/[a-z]/.test(value)) return false;
  const isUnusual = /[!#$%&*^~?+]/.test(value) || (!isSetting && /\d/.test(value));
  return value.includes('!') || (/[A-Z]/.test(value) && isUnusual);
}

function enterKey(place: Place | undefined, key: string): Place | undefined {
  // `routingKeys` is a setting, as `routingKey` is.
  const isSecret = isSecretName(key.replace(/(?<=key)s$/i, ''));
  if (isSecret && (place === undefined || !/^key$/i.test(key)))
    return { name: key, depth: 0, isInList: false };
  // The fields of a record in a list describe it, as the ID of a token does.
  const levels = place?.isInList === true ? 2 : 1;
  return place && { name: place.name, key, depth: place.depth + levels, isInList: false };
}

function enterList(place: Place | undefined): Place | undefined {
  return place && { ...place, isInList: true };
}

/** The scanner, unlike the parser, also reads JSON Lines and a file that is cut off. */
function visitJson(text: string, visit: Visit): void {
  const scanner = createScanner(text, true);
  const parents: (Place | undefined)[] = [];
  let place: Place | undefined;
  let pending: string | undefined;
  while (scanner.getPosition() < text.length) {
    scanner.scan();
    const first = text[scanner.getTokenOffset()];
    if (pending !== undefined && first === ':') place = enterKey(parents.at(-1), pending);
    else if (pending !== undefined) visit(place, pending);
    pending = first === '"' ? scanner.getTokenValue() : undefined;
    if (first === '[') place = enterList(place);
    if (first === '[' || first === '{') parents.push(place);
    if (first === ']' || first === '}') {
      parents.pop();
      place = parents.at(-1);
    }
  }
}

function visitYaml(node: unknown, place: Place | undefined, visit: Visit): void {
  if (isScalar(node) && typeof node.value === 'string') visit(place, node.value);
  else if (isSeq(node)) for (const item of node.items) visitYaml(item, enterList(place), visit);
  else if (isMap(node))
    for (const { key, value } of node.items)
      visitYaml(value, isScalar(key) ? enterKey(place, String(key.value)) : place, visit);
}

/**
 * Returns, as YAML, each line with a secret's name and the lines that belong to it. Parsing only
 * these keeps a large file cheap, and works in a template and in YAML inside YAML.
 */
function* listBlocks(text: string): Generator<string> {
  const lines = text.split(/\r?\n/);
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at]!;
    const table = TOML_TABLE.exec(line)?.[1];
    const tomlName = table ?? TOML_COLLECTION.exec(line)?.[1];
    const names = tomlName ?? Array.from(line.matchAll(YAML_KEY), ([, name]) => name!);
    if (![names].flat().some(isSecretName)) continue;
    const indent = line.search(/[^\s-]/);
    const belongs = (next: string): boolean => {
      if (table !== undefined) return !next.startsWith('[');
      const start = next.search(/\S/);
      return start < 0 || start > indent || next[start] === '#' || next.startsWith('- ', indent);
    };
    const block = [line];
    while (at + 1 < lines.length && belongs(lines[at + 1]!)) block.push(lines[(at += 1)]!);
    if (table !== undefined) yield convertToml([`${table}:`, ...block.slice(1)].join('\n '));
    else if (tomlName !== undefined) yield convertToml(block.join('\n'));
    else if (block.length > 1 || /[[{]|''/.test(line)) yield block.join('\n');
  }
}

/** The package has no parser for TOML, whose lists and tables differ from YAML mainly in the `=`. */
function convertToml(text: string): string {
  return text.replaceAll(
    /("(?:\\.|[^"\\\n]){0,4096}"|'[^'\n]{0,4096}')|=/g,
    (_, quoted?: string) => quoted ?? ': ',
  );
}
