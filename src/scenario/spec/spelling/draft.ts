import { getValueAt, isMapping, type Path } from '../../../util/index.ts';
import { upgradeScenario, type OwnNames } from '../../../upgrade/index.ts';
import { findStandardWord, type Synonyms } from './synonyms.ts';

/** A document under revision. Changes copy the affected values, so the original stays intact. */
export class Draft {
  value: unknown;
  readonly #moves: { readonly from: Path; readonly to: Path }[] = [];

  constructor(value: unknown) {
    this.value = value;
  }

  get(path: Path): unknown {
    return getValueAt(this.value, path);
  }

  has(path: Path): boolean {
    return this.get(path) !== undefined;
  }

  /** Returns the keys of the mapping at `path`, or none if it is not a mapping. */
  listKeys(path: Path): string[] {
    const value = this.get(path);
    return isMapping(value) ? Object.keys(value) : [];
  }

  /** Returns the paths of the items of the list at `path`, or none if it is not a list. */
  listItems(path: Path): Path[] {
    const value = this.get(path);
    return Array.isArray(value) ? value.map((_, index) => [...path, index]) : [];
  }

  /** Sets a value, and creates the mappings above it. Undefined removes a key. */
  set(path: Path, value: unknown): void {
    if (this.get(path) !== value) this.value = copyWith(this.value, path, value);
  }

  setDefault(path: Path, value: unknown): void {
    if (this.isFree(path)) this.set(path, value);
  }

  /** Returns whether a value can be set at `path` without replacing anything. */
  isFree(path: Path): boolean {
    const isOpen = (length: number): boolean => {
      const above = this.get(path.slice(0, length));
      return above === undefined || (typeof path[length] === 'number' ? true : isMapping(above));
    };
    return !this.has(path) && path.every((_, length) => isOpen(length));
  }

  /** Moves a value if it exists and `to` is free. Returns whether it did. */
  move(from: Path, to: Path): boolean {
    const value = this.get(from);
    if (value === undefined || !this.isFree(to)) return false;
    this.set(from, undefined);
    this.set(to, value);
    this.#moves.push({ from, to });
    return true;
  }

  /** Replaces old names with today's. */
  upgrade(own?: OwnNames): void {
    this.value = upgradeScenario(this.value, own, (from, to) => this.#moves.push({ from, to }));
  }

  /** Removes an item from the list at `path`. The later items keep their written places. */
  removeItem(path: Path, index: number): void {
    const items = this.get(path) as readonly unknown[];
    this.set(path, items.toSpliced(index, 1));
    for (let later = index + 1; later < items.length; later += 1)
      this.#moves.push({ from: [...path, later], to: [...path, later - 1] });
  }

  /** Replaces the text at `path`, or each text in a list there, with its standard word. */
  respellValue(path: Path, known: readonly string[], synonyms?: Synonyms): void {
    const value = this.get(path);
    if (typeof value === 'string')
      this.set(path, findStandardWord(value, known, synonyms) ?? value);
    for (const item of this.listItems(path))
      if (item.length <= MAX_DEPTH) this.respellValue(item, known, synonyms);
  }

  /** Renames each key of the mapping at `path` to its standard word, unless that key exists too. */
  respellKeys(path: Path, known: readonly string[], synonyms?: Synonyms): void {
    for (const key of this.listKeys(path)) {
      const standard = findStandardWord(key, known, synonyms) ?? key;
      if (standard !== key) this.move([...path, key], [...path, standard]);
    }
  }

  /** Returns the place where the user wrote the value that is now at `path`. */
  toWrittenPath(path: Path): Path {
    return this.#moves.reduceRight(
      (current, { from, to }) =>
        to.every((part, index) => current[index] === part)
          ? [...from, ...current.slice(to.length)]
          : current,
      path,
    );
  }
}

/** No word of a scenario lies deeper. A YAML alias can make a list contain itself. */
const MAX_DEPTH = 6;

function copyWith(container: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  const inner = copyWith(getValueAt(container, [key]), rest, value);
  if (Array.isArray(container)) return container.with(Number(key), inner);
  const entries = Object.entries({ ...(container as object | undefined), [key]: inner });
  return Object.fromEntries(entries.filter(([, one]) => one !== undefined));
}
