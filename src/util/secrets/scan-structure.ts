// Reads the values that single lines do not show: lists, maps, and strings with several lines.

import { createScanner } from 'jsonc-parser';
import { isAlias, isMap, isScalar, isSeq, parseAllDocuments, type Document } from 'yaml';

import { isSecretName } from './find-secrets.ts';

/** The nearest secret's name above a value, and the value's own key if that is another. */
interface Place {
  readonly name: string;
  readonly key?: string;
  /** Whether a list lies between the name and the value. */
  readonly isInList: boolean;
}

type Visit = (place: Place | undefined, value: string) => void;

const JSON_START = /^\s*(?:\/\/.*\n\s*){0,100}(?:\{(?!\{)|\[\s*["{])/;
const YAML_KEY = /(?<![\w.-])([\w.-]{1,80})["']?:(?=\s|$)/g;
const YAML_ALIAS = /[:,[-]\s+\*\S|\[\*\S/;
const YAML_OPTIONS = { schema: 'failsafe', uniqueKeys: false, prettyErrors: false };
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
  else {
    // An alias may name an anchor anywhere in the file.
    const blocks = [...listBlocks(text)];
    const hasAlias = blocks.some((block) => YAML_ALIAS.test(block));
    for (const block of hasAlias ? [...blocks, text] : blocks)
      for (const document of parseAllDocuments(block, YAML_OPTIONS)) visitYaml(document, visit);
  }
  return found;
}

/** A list under `auth` may hold roles, and `keys` those of a map, so there the form decides. */
function isSecretAt({ name, key, isInList }: Place, value: string): boolean {
  const isBareKey = /^keys?$/i.test(name);
  const isSetting = key !== undefined && !isSecretName(`secret_${key}`);
  if (!isBareKey && (key === undefined || (!isInList && !isSetting))) return true;
  if (key === undefined && !isInList) return false;
  if (!isSetting && PHRASE.test(value)) return true;
  if (!/^\S{8,}$/.test(value) || !/[a-z]/.test(value)) return false;
  const hasSymbol = /[!#$%&*^~?+]/.test(value);
  if (!isSetting && !isBareKey) return hasSymbol || /\d/.test(value);
  return (
    value.includes('!') || (/[A-Z]/.test(value) && (hasSymbol || (!isSetting && /\d/.test(value))))
  );
}

function enterKey(place: Place | undefined, key: string): Place | undefined {
  // `routingKeys` is a setting, as `routingKey` is.
  const isSecret = isSecretName(key.replace(/(?<=key)s$/i, ''));
  if (isSecret && (place === undefined || !/^key$/i.test(key)))
    return { name: key, isInList: false };
  return place && { ...place, key };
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

function visitYaml(document: Document, visit: Visit): void {
  // Anchors may contain themselves.
  const followed = new Set<unknown>();
  const walk = (node: unknown, place: Place | undefined): void => {
    if (isScalar(node) && typeof node.value === 'string') visit(place, node.value);
    else if (isSeq(node)) for (const item of node.items) walk(item, enterList(place));
    else if (isMap(node))
      for (const { key, value } of node.items)
        walk(
          value,
          isScalar(key) && key.value !== '<<' ? enterKey(place, String(key.value)) : place,
        );
    else if (isAlias(node) && place !== undefined && !followed.has(node)) {
      followed.add(node);
      walk(node.resolve(document), place);
    }
  };
  walk(document.contents, undefined);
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
    else if (block.length > 1 || /[[{*&]|''/.test(line)) yield block.join('\n');
  }
}

/** The package has no parser for TOML, whose lists and tables differ from YAML mainly in the `=`. */
function convertToml(text: string): string {
  return text.replaceAll(
    /("(?:\\.|[^"\\\n]){0,4096}"|'[^'\n]{0,4096}')|=/g,
    (_, quoted?: string) => quoted ?? ': ',
  );
}
