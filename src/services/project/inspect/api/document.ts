import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

import {
  describeValue,
  formatPath,
  getOrCreate,
  getValueAt,
  isMapping,
  ScenarioError,
  visible,
  YamlSource,
  type Path,
} from '../../../../util/index.ts';
import { ProjectError, readText } from '../../files/index.ts';
import { tryParseJson } from './parse-json.ts';

const MAX_REFERENCE_HOPS = 32;

interface SourceFile {
  readonly file: string;
  /** Null for a value that was not read from a file. */
  readonly getSource: (() => YamlSource) | null;
  readonly root: unknown;
  rootNode?: DocumentNode;
  /** All files of the description that have been read so far. */
  readonly files: Map<string, SourceFile>;
}

/** A value in a YAML or JSON file. It follows `$ref`, and knows its position for error messages. */
export class DocumentNode {
  readonly value: unknown;
  /** The values whose `$ref` led here. In a schema, their other keys apply too. */
  readonly referrers: readonly DocumentNode[];
  readonly #origin: SourceFile;
  readonly #path: Path;
  #id: string | undefined;
  /** Sampling visits the same values many times. All nodes for one value share this map. */
  #children = new Map<string | number, DocumentNode>();
  #resolved: DocumentNode | undefined;

  private constructor(
    value: unknown,
    origin: SourceFile,
    path: Path,
    referrers: readonly DocumentNode[] = [],
  ) {
    this.referrers = referrers;
    this.value = isMapping(value) && '<<' in value ? mergeKeys(value) : value;
    this.#origin = origin;
    this.#path = path;
  }

  /** @throws ScenarioError or ProjectError if the file is not valid YAML or JSON. */
  static read(file: string, files: SourceFile['files'] = new Map()): DocumentNode {
    if (!files.has(file)) {
      const text = readText(file);
      const getSource = (): YamlSource => new YamlSource(text, file);
      // The YAML parser takes seconds for a large file, so JSON needs it only for an error.
      files.set(file, { file, getSource, root: tryParseJson(text) ?? getSource().value, files });
    }
    return DocumentNode.#getRoot(files.get(file)!);
  }

  /** Wraps a parsed value. Its references to files and URLs are not followed. */
  static wrap(root: unknown, name: string): DocumentNode {
    return new DocumentNode(root, { file: name, getSource: null, root, files: new Map() }, []);
  }

  /** Identifies the value across files, to detect recursive schemas. */
  get id(): string {
    return (this.#id ??= JSON.stringify([this.#origin.file, ...this.#path]));
  }

  /** The name under which a schema is defined, if it has one. */
  get schemaName(): string | undefined {
    const isNamed = /^(?:schemas|definitions|\$defs)$/.test(String(this.#path.at(-2)));
    return isNamed ? String(this.#path.at(-1)) : undefined;
  }

  get exists(): boolean {
    return this.value !== undefined && this.value !== null;
  }

  get text(): string | undefined {
    return typeof this.value === 'string' ? this.value : undefined;
  }

  /** Returns the child, whose value is undefined if it is missing. */
  get(key: string | number): DocumentNode {
    const child = this.#getChild(key);
    return (child.#resolved ??= child.resolve());
  }

  /** Follows `$ref`, if this value has one. */
  resolve(referrers: readonly DocumentNode[] = []): DocumentNode {
    if (!isMapping(this.value) || typeof this.value['$ref'] !== 'string') {
      if (referrers.length === 0) return this;
      const target = new DocumentNode(this.value, this.#origin, this.#path, referrers);
      target.#children = this.#children;
      return target;
    }
    if (referrers.length < MAX_REFERENCE_HOPS)
      return this.#getChild('$ref')
        .#follow(this.value['$ref'])
        .resolve([...referrers, this]);
    if (this.#origin.getSource === null) return new DocumentNode({}, this.#origin, this.#path);
    return this.fail('the reference leads back to itself', 'point $ref at a definition');
  }

  /** Returns the schema that this text names or refers to, as in the mapping of a discriminator. */
  findSchema(): DocumentNode | null {
    const { text = '' } = this;
    try {
      const schema = this.#follow(
        /[#/]|\.(?:ya?ml|json)$/.test(text) ? text : `#/components/schemas/${text}`,
      ).resolve();
      return schema.keys().length > 0 ? schema : null;
    } catch {
      // Validators ignore a mapping, so it is often out of date.
      return null;
    }
  }

  /** The keys of a mapping, without `x-` extensions. */
  keys(): string[] {
    if (!this.exists) return [];
    if (!isMapping(this.value)) this.#failType('a mapping', 'write `key: value` pairs here');
    return Object.keys(this.value as object).filter((key) => !key.startsWith('x-'));
  }

  items(): DocumentNode[] {
    if (!this.exists) return [];
    if (!Array.isArray(this.value)) this.#failType('a list', 'write a list here, such as [a, b]');
    return (this.value as unknown[]).map((_, index) => this.get(index));
  }

  /** @throws ScenarioError */
  fail(message: string, fix: string): never {
    const { file, getSource } = this.#origin;
    const path = visible(formatPath(this.#path));
    if (getSource === null) throw new ProjectError(`${file}: ${path}: ${visible(message)}`, fix);
    throw new ScenarioError(file, [
      { ...getSource().locate(this.#path), path, message: visible(message), fix },
    ]);
  }

  #failType(expected: string, fix: string): void {
    this.fail(`expected ${expected}, got ${describeValue(this.value).slice(0, 40)}`, fix);
  }

  #getChild(key: string | number): DocumentNode {
    return getOrCreate(
      this.#children,
      key,
      () => new DocumentNode(getValueAt(this.value, [key]), this.#origin, [...this.#path, key]),
    );
  }

  static #getRoot(origin: SourceFile): DocumentNode {
    return (origin.rootNode ??= new DocumentNode(origin.root, origin, []));
  }

  /** Returns the target of a reference that is written here. */
  #follow(reference: string): DocumentNode {
    const origin = this.#origin;
    const isInMemory = origin.getSource === null;
    // A remote definition is never downloaded, so nothing is known about it.
    const unknown = new DocumentNode({}, origin, this.#path);
    if (isInMemory ? !reference.startsWith('#') : /^https?:/.test(reference)) return unknown;
    const [name = '', pointer = ''] = reference.split('#').map(decodeOrKeep);
    const file = name === '' ? this.#origin.file : join(dirname(this.#origin.file), name);
    if (name !== '' && !existsSync(file))
      this.fail(`${file} does not exist`, 'write the path relative to this file');
    const target = pointer
      .split('/')
      .slice(1)
      .reduce(
        (node, key) => node.#getChild(key.replaceAll('~1', '/').replaceAll('~0', '~')),
        name === '' ? DocumentNode.#getRoot(origin) : DocumentNode.read(file, origin.files),
      );
    if (target.value === undefined && isInMemory) return unknown;
    if (target.value === undefined)
      this.fail(`${reference} is not defined`, 'define it, or correct the reference');
    return target;
  }
}

function mergeKeys({ '<<': bases, ...own }: Readonly<Record<string, unknown>>): unknown {
  return Object.assign({}, ...[bases].flat().reverse(), own);
}

function decodeOrKeep(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
