import { sampleJsonSchema } from '../../project/index.ts';
import type { JsonSchema } from '../probe/observations.ts';
import type { Links } from './links.ts';
import { isIdName } from './names.ts';
import type { Sender } from './sender.ts';
import {
  getAt,
  getName,
  isEmpty,
  isPlainObject,
  listChildren,
  listFields,
  withField,
  type Address,
  type Field,
  type Template,
} from './template.ts';

const ID_FORMATS: readonly unknown[] = ['uuid', 'objectid'];

export interface DraftContext {
  readonly sender: Sender;
  readonly links: Links;
  /** Returns the value that a field must have, such as the user's password, or undefined. */
  readonly pin?: (field: Field) => unknown;
  /** Whether to send a field only if the service asks for it. */
  readonly avoids?: (field: Field) => boolean;
  /** Returns the body that a handler which reads the whole body probably accepts. */
  readonly findSimilarBody?: () => unknown;
}

/** Addresses and values are compared by this text. */
export const toKey = (value: unknown): string => JSON.stringify(value ?? null);

/** A request under construction, with what is known and what has been tried for each field. */
export class Draft {
  template: Template;
  readonly context: DraftContext;
  /** The fields whose first value was only a guess from their name, by address. */
  readonly guessed = new Map<string, Field>();
  /** The fields that no description or schema had when they were added. */
  readonly invented: Address[] = [];
  /** The addresses for which `choose-values.ts` has run. */
  readonly chosen = new Set<string>();
  /** The fields that were left out because of {@link DraftContext.avoids}. */
  readonly avoided: Field[] = [];
  /** The schemas that were applied, and the parts of the body that they describe. */
  readonly appliedSchemas = new Set<string>();
  readonly validated: Address[] = [];
  readonly #tried = new Map<string, Set<string>>();
  /** By the name of the field. A validator's keywords take precedence over a model's. */
  readonly #properties = new Map<string, JsonSchema>();
  readonly #optional = new Set<string>();

  constructor(template: Template, context: DraftContext) {
    this.template = template;
    this.context = context;
  }

  get fields(): Field[] {
    return listFields(this.template);
  }

  get(address: Address): unknown {
    return getAt(this.template, address);
  }

  /** `undefined` removes the field. */
  set(address: Address, value: unknown): void {
    this.template = withField(this.template, address, value);
  }

  /** Sets a field to the first of these values that it has not had. Returns false if there is none. */
  tryNext(address: Address, values: readonly unknown[]): boolean {
    const tried = this.#tried.get(toKey(address)) ?? new Set();
    this.#tried.set(toKey(address), tried.add(toKey(this.get(address))));
    const index = values.findIndex((value) => !tried.has(toKey(value)));
    if (index < 0) return false;
    tried.add(toKey(values[index]));
    this.set(address, values[index]);
    return true;
  }

  /** Adds a field, unless the request has it or had it. */
  addGuess(address: Address, value: unknown): void {
    if (this.get(address) !== undefined || this.#tried.has(toKey(address))) return;
    this.tryNext(address, [value]);
    this.invented.push(address);
    this.guessed.set(toKey(address), { address, name: getName(address), value });
  }

  /** Keeps {@link addGuess} from adding this field. */
  ban(address: Address): void {
    this.#tried.set(toKey(address), new Set());
  }

  /** Replaces a field with a value of its schema. The item of a list keeps the fields that it has. */
  resample(address: Address, schema: JsonSchema): void {
    const item: Address = [...address, 0];
    const old = this.get(item);
    this.set(address, sampleJsonSchema(schema, getName(address)));
    const sample = this.get(item);
    if (isPlainObject(old) && isPlainObject(sample)) this.set(item, { ...sample, ...old });
    this.guessed.delete(toKey(address));
    this.chosen.delete(toKey(address));
  }

  /** Removes the nearest optional field that contains the address, unless the body would be empty. */
  removeOptional(address: Address): boolean {
    const end = address.findLastIndex((_, at) =>
      this.#optional.has(toKey(address.slice(0, at + 1))),
    );
    const optional = address.slice(0, end + 1) as unknown as Address;
    if (end < 0 || isEmpty(withField(this.template, optional, undefined).body)) return false;
    return this.tryNext(optional, [undefined]);
  }

  isValidated(address: Address): boolean {
    return this.validated.some((root) => root.every((key, at) => address[at] === key));
  }

  /** @param address Null for the schema of a model, which has no place in the request. */
  rememberSchema(schema: unknown, address: Address | null, name = getName(address ?? [])): void {
    if (!isPlainObject(schema)) return;
    const known = this.#properties.get(name);
    this.#properties.set(
      name,
      address === null ? { ...schema, ...known } : { ...known, ...schema },
    );
    this.rememberSchema(schema['items'], address && [...address, 0], name);
    for (const [key, child] of listChildren(schema['properties'])) {
      if (address !== null && ![schema['required']].flat().includes(key))
        this.#optional.add(toKey([...address, key]));
      this.rememberSchema(child, address && [...address, key], String(key));
    }
  }

  getSchema({ name }: Pick<Field, 'name'>): JsonSchema | undefined {
    return this.#properties.get(name);
  }

  /** Returns the kind of item that a field refers to, if more than its own name shows that. */
  getModel(field: Field): string | undefined {
    const parent = getName(field.address.slice(1, -1));
    const isNested = /^_?id$/.test(field.name) && parent !== '';
    return (
      (this.getSchema(field)?.['x-references'] as string | undefined) ??
      (isNested ? parent : undefined)
    );
  }

  hasIdFormat(field: Field): boolean {
    return ID_FORMATS.includes(this.getSchema(field)?.['format']);
  }

  isId(field: Field): boolean {
    if (Array.isArray(field.value) || isPlainObject(field.value)) return false;
    return isIdName(field.name) || this.hasIdFormat(field) || this.getModel(field) !== undefined;
  }
}
