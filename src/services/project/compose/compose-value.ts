import { resolve } from 'node:path';

import { ScenarioError, suggest } from '../../../util/index.ts';
import { showPath } from '../files/index.ts';

/** A position in a Compose file, a Dockerfile or an environment file. */
export interface Place {
  /** An absolute path. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** The path of the value, such as `services.api.ports[0]`, or an empty string. */
  readonly path: string;
}

/** Something valid that a simulation cannot use. It matters only if the service is simulated. */
export class UnsupportedSetting extends Error {
  readonly place: Place;
  readonly fix: string;
  /** The name of the variable, if the problem is that it is not set. */
  readonly variable: string | undefined;

  constructor(place: Place, message: string, fix: string, variable?: string) {
    super(message);
    this.place = place;
    this.fix = fix;
    this.variable = variable;
  }
}

/** The result of interpolation. An unset variable is reported only when the text is used. */
export interface Text {
  readonly text: string;
  readonly unset?: UnsupportedSetting | undefined;
}

export function requireText({ text, unset }: Text): string {
  if (unset !== undefined) throw unset;
  return text;
}

/** Throws the error for input that Docker Compose would also reject. */
export function rejectAt({ file, ...position }: Place, message: string, fix: string): never {
  throw new ScenarioError(showPath(file), [{ ...position, message, fix }]);
}

export type Content = Text | readonly ComposeValue[] | ReadonlyMap<string, ComposeValue> | null;

/** A value of a Compose file that keeps its position through aliases, `extends` and merges. */
export class ComposeValue {
  /** Null if the value is empty or missing. */
  readonly content: Content;
  readonly place: Place;
  /** The directory against which a relative path in this value is resolved. */
  readonly folder: string;
  /** True for the tags `!reset` and `!override`, which replace a value instead of merging. */
  readonly replaces: boolean;

  constructor(content: Content, place: Place, folder: string, replaces = false) {
    this.content = content;
    this.place = place;
    this.folder = folder;
    this.replaces = replaces;
  }

  get isSet(): boolean {
    return this.content !== null;
  }

  get isList(): boolean {
    return Array.isArray(this.content);
  }

  get isMapping(): boolean {
    return this.content instanceof Map;
  }

  with(content: Content): ComposeValue {
    return new ComposeValue(content, this.place, this.folder, this.replaces);
  }

  /** A missing key gives an empty value at the position of this mapping. */
  get(key: string): ComposeValue {
    return this.entries().get(key) ?? new ComposeValue(null, this.place, this.folder);
  }

  entries(): ReadonlyMap<string, ComposeValue> {
    if (this.content === null) return new Map();
    if (!this.isMapping) this.reject('expected a mapping', 'write lines of the form `key: value`');
    return this.content as ReadonlyMap<string, ComposeValue>;
  }

  /** A single value counts as a list with one item. */
  items(): readonly ComposeValue[] {
    if (this.isMapping) this.reject('expected a list', 'start each item with `- `');
    if (this.content === null) return [];
    return this.isList ? (this.content as readonly ComposeValue[]) : [this];
  }

  scalar(): Text {
    if (this.isList || this.isMapping)
      this.reject('expected text', 'write one value, in quotes if it contains `: `');
    return (this.content as Text | null) ?? { text: '' };
  }

  /** @throws UnsupportedSetting if the text uses a variable that is not set. */
  text(): string {
    return requireText(this.scalar());
  }

  hostPath(): string {
    return resolve(this.folder, this.text());
  }

  flag(fallback = false): boolean {
    if (!this.isSet) return fallback;
    const text = this.text();
    if (/^(true|yes|y|on)$/i.test(text)) return true;
    if (/^(false|no|n|off)$/i.test(text)) return false;
    return this.reject(`expected true or false (got "${text}")`, 'write true or false');
  }

  count(): number {
    const text = this.text();
    if (!/^\d+$/.test(text))
      this.reject(`expected a whole number (got "${text}")`, 'write a number such as 2');
    return Number(text);
  }

  /** Rejects keys that the Compose specification does not define. */
  checkKeys(known: readonly string[]): void {
    for (const [key, value] of this.entries())
      if (!known.includes(key) && !key.startsWith('x-'))
        value.reject(`unknown key "${key}"`, suggest(key, known));
  }

  reject(message: string, fix: string): never {
    return rejectAt(this.place, message, fix);
  }

  unsupported(message: string, fix: string): never {
    throw new UnsupportedSetting(this.place, message, fix);
  }
}
