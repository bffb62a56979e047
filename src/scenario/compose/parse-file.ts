import {
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  visit,
  type Alias,
  type Document,
  type Node,
  type YAMLError,
  type YAMLMap,
} from 'yaml';

import { ComposeValue, rejectAt, type Content, type Place } from './compose-value.ts';
import { interpolate, type Variables } from './interpolate.ts';
import { readInput } from './read-input.ts';

const MAX_CHARACTERS = 1_000_000;
/** Counted after aliases are expanded. */
const MAX_VALUES = 100_000;
const MAX_DEPTH = 64;

/** Parses the YAML documents of a Compose file, with aliases and variables expanded. */
export function parseComposeFile(
  file: string,
  folder: string,
  variables: Variables,
): ComposeValue[] {
  const text = readInput(file);
  const lineCounter = new LineCounter();
  const locate = (offset: number, path = ''): Place => {
    const { line, col } = lineCounter.linePos(offset);
    return { file, line, column: col, path };
  };
  if (text.length > MAX_CHARACTERS)
    rejectAt(locate(0), 'the file is larger than 1 MB', 'check that it is a Compose file');
  const options = { lineCounter, prettyErrors: false, merge: false, logLevel: 'error' } as const;
  return parseAllDocuments(text, options).map((document) => {
    const [error] = document.errors;
    if (error !== undefined) rejectAt(locate(error.pos[0]), ...describeSyntaxError(error, text));
    return new Converter(document, folder, variables, locate).convert(document.contents, '', 0);
  });
}

function describeSyntaxError({ code, message, pos }: YAMLError, text: string): [string, string] {
  if (code === 'TAB_AS_INDENT') return ['the line is indented with a tab', 'indent with spaces'];
  if (message.includes('call stack'))
    return ['brackets are nested too deeply', 'check for an unclosed bracket'];
  if (code !== 'DUPLICATE_KEY')
    return [`not valid YAML: ${message}`, 'correct the YAML syntax here'];
  return [`duplicate key "${/^[^:\s]*/.exec(text.slice(pos[0]))![0]}"`, 'remove one of the two'];
}

class Converter {
  readonly #folder: string;
  readonly #variables: Variables;
  readonly #locate: (offset: number, path?: string) => Place;
  readonly #targets = new Map<Alias, Node | undefined>();
  #count = 0;
  /** The alias whose expansion is in progress, which a limit is reported at. */
  #outerAlias: Place | null = null;

  constructor(
    document: Document,
    folder: string,
    variables: Variables,
    locate: (offset: number, path?: string) => Place,
  ) {
    this.#folder = folder;
    this.#variables = variables;
    this.#locate = locate;
    // The library's own resolution walks the whole document for each alias.
    const anchors = new Map<string, Node>();
    visit(document, {
      Node: (_key, node) => {
        if (isAlias(node)) this.#targets.set(node, anchors.get(node.source));
        else if (node.anchor !== undefined) anchors.set(node.anchor, node);
      },
    });
  }

  /** A value in a mapping has the position of its `key`. */
  convert(node: Node | null, path: string, depth: number, key: Node | null = node): ComposeValue {
    const place = this.#locate(key?.range?.[0] ?? 0, path);
    this.#count += 1;
    if (this.#count > MAX_VALUES || depth > MAX_DEPTH)
      rejectAt(
        this.#outerAlias ?? place,
        `the file expands to more than ${MAX_VALUES} values or ${MAX_DEPTH} levels`,
        'remove aliases (*) that contain themselves or many other aliases',
      );
    if (isAlias(node)) {
      const target = this.#targets.get(node);
      if (target === undefined)
        rejectAt(place, `the alias *${node.source} has no anchor`, `define &${node.source} above`);
      const outer = this.#outerAlias;
      this.#outerAlias ??= place;
      const value = this.convert(target, path, depth + 1, key);
      this.#outerAlias = outer;
      return value;
    }
    const isReset = node?.tag === '!reset';
    const content = isReset ? null : this.#convertContent(node, place, depth + 1);
    return new ComposeValue(content, place, this.#folder, isReset || node?.tag === '!override');
  }

  #convertContent(node: Node | null, place: Place, depth: number): Content {
    if (isMap(node)) return this.#convertMapping(node, place.path, depth);
    if (isSeq(node))
      return node.items.map((item, at) =>
        this.convert(item as Node, `${place.path}[${at}]`, depth),
      );
    if (!isScalar(node) || node.value === null) return null;
    return interpolate(getSourceText(node), this.#variables, place);
  }

  #convertMapping({ items }: YAMLMap, path: string, depth: number): Content {
    const entries = new Map<string, ComposeValue>();
    for (const pair of items) {
      const [key, value] = [pair.key as Node, pair.value as Node | null];
      const name = isScalar(key) ? getSourceText(key) : String(key);
      // Extension fields matter only where an alias refers to them.
      if (path === '' && name.startsWith('x-')) continue;
      if (name !== '<<') {
        entries.set(name, this.convert(value, path === '' ? name : `${path}.${name}`, depth, key));
        continue;
      }
      for (const source of isSeq(value) ? (value.items as Node[]) : [value])
        for (const [inherited, inner] of this.convert(source, path, depth).entries())
          if (!entries.has(inherited)) entries.set(inherited, inner);
    }
    return entries;
  }
}

/** Keeps `1.10` and `007` as they are written. */
function getSourceText({ value, source }: { value: unknown; source?: string }): string {
  return typeof value === 'string' ? value : (source ?? String(value));
}
