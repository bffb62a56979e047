import { parseExpressionAt, type AnyNode } from 'acorn';

import { formatPath, getValueAt, isMapping, type Path } from '../../../../../util/index.ts';
import { annotateErrors, getLine, ProjectError, readJson, showPath } from '../../../files/index.ts';
import type { Pair } from './recording.ts';

interface JsonFile {
  readonly file: string;
  readonly text: string;
}

const EXPORT_AGAIN = 'Correct this value, or export the file again.';

/** A value in a large JSON file. Unlike those of `DocumentNode`, its errors never quote a value. */
export class JsonNode {
  readonly value: unknown;
  readonly #origin: JsonFile;
  readonly #path: Path;

  private constructor(value: unknown, origin: JsonFile, path: Path) {
    this.value = value;
    this.#origin = origin;
    this.#path = path;
  }

  /** @throws ProjectError */
  static parse(text: string, file: string): JsonNode {
    const value = readJson(file, { kind: () => 'file', read: () => text });
    return new JsonNode(value, { file, text }, []);
  }

  get exists(): boolean {
    return this.value !== undefined && this.value !== null;
  }

  /** A string, number or boolean as text. Anything else is empty. */
  get text(): string {
    const { value } = this;
    return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
      ? String(value)
      : '';
  }

  get(...path: Path): JsonNode {
    return new JsonNode(getValueAt(this.value, path), this.#origin, [...this.#path, ...path]);
  }

  keys(): string[] {
    return isMapping(this.value) ? Object.keys(this.value) : [];
  }

  items(): JsonNode[] {
    if (!this.exists) return [];
    if (!Array.isArray(this.value)) this.fail('expected a list');
    return this.value.map((_, index) => this.get(index));
  }

  /** Reads a list of names and values, without the disabled ones. */
  pairs(nameKey: 'name' | 'key'): Pair[] {
    return this.items()
      .filter((item) => item.get('disabled').value !== true && item.get(nameKey).text !== '')
      .map((item) => [item.get(nameKey).text, item.get('value').text]);
  }

  /** @throws ProjectError */
  fail(message: string, fix = EXPORT_AGAIN): never {
    const prefix = this.#path.length === 0 ? '' : `${formatPath(this.#path)}: `;
    throw new ProjectError(prefix + message, fix, this.#locate());
  }

  /** Reports the errors of `work` at this value, unless they have a place. */
  annotate<Result>(work: () => Result): Result {
    return annotateErrors(work, (error) => (error.place ??= this.#locate()));
  }

  /** Acorn is many times faster than the YAML parser, which matters for megabytes of JSON. */
  #locate(): string {
    const { file, text } = this.#origin;
    try {
      let node: AnyNode = parseExpressionAt(text, 0, { ecmaVersion: 'latest' });
      for (const key of this.#path) {
        const child = findChild(node, key);
        if (child === undefined) break;
        node = child;
      }
      return `${showPath(file)}:${getLine(text, node.start)}`;
    } catch {
      return showPath(file);
    }
  }
}

function findChild(node: AnyNode, key: string | number): AnyNode | undefined {
  if (node.type === 'ArrayExpression') return node.elements[Number(key)] ?? undefined;
  if (node.type !== 'ObjectExpression') return undefined;
  return node.properties
    .filter((property) => property.type === 'Property')
    .findLast((property) => property.key.type === 'Literal' && property.key.value === key)?.value;
}
