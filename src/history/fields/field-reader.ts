// Overview: Accounts for every field of a history, in the same way for every format. This file
// applies the user's mapping (field-roles.ts) and collects the fields that no reader used.
// usual-names.ts decides which of those may matter, and event-fields.ts selects an event's fields.

import { canonicalJson } from '../canonical-json.ts';
import type { Fields } from '../formats/timed-operation.ts';
import { HistoryError, type SourcePlace } from '../history-error.ts';
import { History, type HistoryGap } from '../history.ts';
import {
  DEFAULT_NAMES,
  formatFieldOption,
  normalizeFieldName,
  normalizeFieldNames,
  spellAsIn,
  validateMapping,
  type FieldMapping,
  type FieldRole,
  type Spell,
} from './field-roles.ts';
import { findRule, type ReadOperation, type Suspicion } from './usual-names.ts';

const MAX_NAMED_FIELDS = 20;
/** A field that has this many values without a repetition is taken to number the operations. */
const MAX_KEY_VALUES = 10_000;

/** Maps and accounts for the fields of one history. Names are normalized unless stated otherwise. */
export class FieldReader {
  readonly #mapping: FieldMapping;
  readonly #roles = new Map<string, FieldRole>();
  /** The mapped fields that some record has. */
  readonly #found = new Set<string>();
  /** The spelling of each unused field. */
  readonly #unused = new Map<string, string>();
  /** The values of each unused field that may be a key, and whether one occurred twice. */
  readonly #keys = new Map<string, { readonly values: Set<string>; repeats: boolean }>();
  #gap: HistoryGap | undefined;

  /** @throws HistoryError if the mapping is invalid. */
  constructor(mapping: FieldMapping = {}) {
    validateMapping(mapping);
    this.#mapping = mapping;
    for (const [name, role] of Object.entries(mapping))
      this.#roles.set(normalizeFieldName(name), role);
  }

  get hasMapping(): boolean {
    return this.#roles.size > 0;
  }

  getRole(name: string): FieldRole | undefined {
    return this.#roles.get(name);
  }

  maps(role: FieldRole): boolean {
    return this.hasMapping && [...this.#roles.values()].includes(role);
  }

  /** Whether no further value of a field, as the file spells it, can change the result. */
  canSkip(spelled: string): boolean {
    const name = normalizeFieldName(spelled);
    if (this.#roles.has(name)) return this.#roles.get(name) === 'ignore';
    const isRead = Object.values(DEFAULT_NAMES).some((names) => names.includes(name));
    return this.#unused.has(name) && !isRead && findRule(name) === undefined;
  }

  /**
   * Renames each mapped field to its role. It replaces the fields that have this role by default,
   * except that all fields of a key form one key.
   * @throws HistoryError if two fields of the record have the same role.
   */
  map(fields: Fields, spell: Spell, position: SourcePlace): Fields {
    if (!this.hasMapping) return fields;
    const mapped = new Map(Object.entries(fields).filter(([name]) => !this.#roles.has(name)));
    const sources = new Map<FieldRole, string>();
    for (const [name, role] of this.#roles) {
      if (!Object.hasOwn(fields, name)) continue;
      this.#found.add(name);
      if (role === 'ignore') continue;
      const cell = fields[name];
      if ((cell ?? null) === null) {
        if (!mapped.has(role)) mapped.set(role, cell);
      } else if (role === 'key') {
        const other = mapped.get(role) ?? null;
        mapped.set(role, other === null ? cell : [other, cell]);
      } else {
        const rival = sources.get(role);
        if (rival !== undefined) throwSameRole([spell(rival), spell(name)], role, position);
        sources.set(role, name);
        for (const replaced of DEFAULT_NAMES[role]) {
          if ((mapped.get(replaced) ?? null) !== null) this.#addUnused(replaced, spell);
          mapped.delete(replaced);
        }
        mapped.set(role, cell);
      }
    }
    return Object.fromEntries(mapped);
  }

  /**
   * Records the non-empty fields that are not in `used`.
   * @throws HistoryError for a field that must be mapped or ignored.
   */
  noteUnused(
    fields: Fields,
    used: readonly string[],
    spell: Spell,
    operation: ReadOperation,
  ): void {
    for (const name of Object.keys(fields)) {
      const cell = fields[name] ?? '';
      if (cell === '' || used.includes(name)) continue;
      this.#addUnused(name, spell);
      const suspicion = findRule(name)?.(cell, operation);
      if (suspicion !== undefined && this.#matters(name, cell, suspicion))
        this.#withholdVerdict(spell(name), suspicion, operation.position);
    }
  }

  /** Like {@link noteUnused}, for a nested record as the file spells it. */
  noteRecord(record: Fields, used: readonly string[], operation: ReadOperation): void {
    const [named, spell] = [normalizeFieldNames(record), spellAsIn(record)];
    this.noteUnused(this.map(named, spell, operation.position), used, spell, operation);
  }

  /** Records the fields, as the file spells them, of an object that encloses the operations. */
  noteWrapper(names: readonly string[]): void {
    for (const spelled of names) {
      const name = normalizeFieldName(spelled);
      if (this.#roles.get(name) === 'ignore') this.#found.add(name);
      else this.#addUnused(name, () => spelled);
    }
  }

  /** Returns a phrase such as `the fields "a", "b"`, or undefined if all fields were used. */
  describeUnused(): string | undefined {
    const names = [...this.#unused.values()].map((name) => JSON.stringify(name));
    if (names.length === 0) return undefined;
    const more =
      names.length > MAX_NAMED_FIELDS ? `, and ${names.length - MAX_NAMED_FIELDS} more` : '';
    return `the field${names.length === 1 ? '' : 's'} ${names.slice(0, MAX_NAMED_FIELDS).join(', ')}${more}`;
  }

  /**
   * Adds the findings to the history that was read.
   * @throws HistoryError if no record has a field that was given a role.
   */
  finish({ columns, dialect }: History): History {
    const warnings: string[] = [];
    const [first] = this.#unused.values();
    if (first !== undefined)
      warnings.push(
        `Warning: ignored ${this.describeUnused()!}. Map a field that matters with --field NAME=ROLE (such as key, value, output or status), ` +
          `or declare it irrelevant with ${formatFieldOption(first, 'ignore')} (in the library: fields).`,
      );
    for (const [name, role] of Object.entries(this.#mapping)) {
      if (this.#found.has(normalizeFieldName(name))) continue;
      const problem = `${formatFieldOption(name, role)} has no effect, because no operation has this field`;
      if (role !== 'ignore')
        throw new HistoryError(
          { file: columns.file },
          problem,
          first === undefined ? 'a field of the history' : `one of ${this.describeUnused()!}`,
          'Correct the name, or remove the option.',
        );
      warnings.push(`Warning: ${problem}.`);
    }
    const gaps = this.#gap === undefined ? columns.gaps : [...(columns.gaps ?? []), this.#gap];
    const fields = { warnings, hasMappedResults: this.maps('output') };
    return new History({ ...columns, gaps, fields }, dialect);
  }

  #addUnused(name: string, spell: Spell): void {
    if (!this.#unused.has(name)) this.#unused.set(name, spell(name));
  }

  #matters(name: string, cell: unknown, { needs }: Suspicion): boolean {
    if (needs === undefined) return true;
    const seen = this.#keys.get(name) ?? { values: new Set<string>(), repeats: false };
    this.#keys.set(name, seen);
    const text = canonicalJson(cell);
    seen.repeats ||= seen.values.has(text);
    if (seen.values.size < MAX_KEY_VALUES) seen.values.add(text);
    return seen.values.size > 1 && (needs === 'variation' || seen.repeats);
  }

  #withholdVerdict(
    name: string,
    { meaning, role, effect }: Suspicion,
    position: SourcePlace,
  ): void {
    const field = `the field ${JSON.stringify(name)}`;
    const ignore = `${formatFieldOption(name, 'ignore')} to check the history without it`;
    const options =
      role === 'ignore' ? ignore : `${formatFieldOption(name, role)} to use it, or ${ignore}`;
    if (effect === 'refuse')
      throw new HistoryError(
        position,
        `${field} may hold ${meaning}`,
        'a role for this field',
        `Pass ${options} (in the library: fields).`,
      );
    this.#gap ??= {
      missing: 'operations',
      cause: `${field} on line ${position.line!} may hold ${meaning}, and was not checked (pass ${options})`,
    };
  }
}

function throwSameRole(names: readonly string[], role: FieldRole, position: SourcePlace): never {
  throw new HistoryError(
    position,
    `the fields ${names.map((name) => JSON.stringify(name)).join(' and ')} both have the role ${role}`,
    'only one of them in each record',
    'Map one of them, and ignore the other.',
  );
}
