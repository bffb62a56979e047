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
  type YAMLMap,
} from 'yaml';

import { describeSyntaxError } from '../../../util/index.ts';
import { ComposeValue, rejectAt, type Content, type Place } from './compose-value.ts';
import { Interpolator, type Variables } from './interpolate.ts';
import { readLimitedInput } from './read-input.ts';
import { repairYaml } from './repair-yaml.ts';
import { formatScalar } from './yaml-scalar.ts';

/** Counted after aliases are expanded. */
const MAX_VALUES = 100_000;
const MAX_DEPTH = 64;

/** A Compose file whose YAML syntax is valid. */
export class ComposeFile {
  readonly #file: string;
  readonly #documents: readonly Document[];
  #lines = new LineCounter();

  constructor(file: string) {
    this.#file = file;
    let text = readLimitedInput(file);
    let documents = this.#parse(text);
    if (documents.some(({ errors }) => errors.length > 0)) {
      text = repairYaml(text);
      documents = this.#parse(text);
    }
    const [error] = documents.flatMap(({ errors }) => errors);
    if (error !== undefined) {
      const { message, fix } = describeSyntaxError(error, text);
      rejectAt(this.#locate(error.pos[0]), message, fix);
    }
    this.#documents = documents;
  }

  #parse(text: string): Document[] {
    this.#lines = new LineCounter();
    return parseAllDocuments(text, {
      lineCounter: this.#lines,
      prettyErrors: false,
      logLevel: 'error',
      merge: false,
      // The library's check takes quadratic time.
      uniqueKeys: false,
    });
  }

  readonly #locate = (offset: number, path = ''): Place => {
    const { line, col } = this.#lines.linePos(offset);
    return { file: this.#file, line, column: col, path };
  };

  /** Returns the last `name` of the project, which is needed before the rest can be expanded. */
  readName(variables: Variables): ComposeValue | undefined {
    const document = this.#documents.findLast((one) => one.has('name') && one.get('name') !== '');
    if (document === undefined) return undefined;
    const converter = new Converter(document, '', variables, this.#locate);
    return converter.convert(document.get('name', true) as Node, 'name', 0);
  }

  /** Returns the documents with aliases and variables expanded, and paths relative to `folder`. */
  expand(folder: string, variables: Variables): ComposeValue[] {
    return this.#documents.map((document) =>
      new Converter(document, folder, variables, this.#locate).convert(document.contents, '', 0),
    );
  }
}

class Converter {
  readonly #folder: string;
  readonly #interpolator: Interpolator;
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
    this.#interpolator = new Interpolator(variables);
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
    return this.#interpolator.interpolate(formatScalar(node), place);
  }

  #convertMapping({ items }: YAMLMap, path: string, depth: number): Content {
    const entries = new Map<string, ComposeValue>();
    const names = new Set<string>();
    for (const pair of items) {
      const [key, value] = [pair.key as Node, pair.value as Node | null];
      const named = isAlias(key) ? this.#targets.get(key) : key;
      const name = isScalar(named) ? (named.source ?? '') : String(named);
      if (names.has(name))
        rejectAt(this.#locate(key.range![0]), `duplicate key "${name}"`, 'remove one of the two');
      names.add(name);
      // Extension fields matter only where an alias refers to them.
      if (path === '' && name.startsWith('x-')) continue;
      if (name !== '<<') {
        entries.set(name, this.convert(value, path === '' ? name : `${path}.${name}`, depth, key));
        continue;
      }
      const merged = isAlias(value) ? this.#targets.get(value) : value;
      for (const source of isSeq(merged) ? (merged.items as Node[]) : [value])
        for (const [inherited, inner] of this.convert(source, path, depth).entries())
          if (!entries.has(inherited)) entries.set(inherited, inner);
    }
    return entries;
  }
}
