// Overview: Accounts for every field of a history, in the same way for every format. This file
// applies the user's mapping (field-roles.ts) and collects the fields that no reader used.
// unused-cells.ts keeps their values, and event-fields.ts selects an event's fields. A name that no
// format defines means nothing: checker/readings tries such a field by its values.

import { isRecord } from '../../util/index.ts';
import { canonicalJson } from '../canonical-json.ts';
import { COLUMNS, type Fields } from '../formats/timed-operation.ts';
import { HistoryError, type SourcePlace } from '../history-error.ts';
import { History, type WordOutcome } from '../history.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import {
  applyWordOutcomes,
  formatWord,
  normalizeWord as toWord,
} from '../interpret/word-outcomes.ts';
import {
  DEFAULT_NAMES,
  findDefaultRole,
  formatFieldOption,
  normalizeFieldName,
  normalizeFieldNames,
  spellAsIn,
  validateMappings,
  type FieldMapping,
  type FieldRole,
  type HistoryMappings,
  type Spell,
} from './field-roles.ts';
import { liftNestedField } from './nested-fields.ts';
import { isError, isHttpRefusal, OUTCOME_CELLS } from './status.ts';
import { UnusedCells } from './unused-cells.ts';

const VALUE_ROLES = ['value', 'input', 'output'] as const;
const MAX_NAMED_FIELDS = 20;

/** Maps and accounts for the fields of one history. Names are normalized unless stated otherwise. */
export class FieldReader {
  readonly cells = new UnusedCells();
  /** The errors of the operations that have no status, and therefore an unknown outcome. */
  readonly errorsWithoutStatus = new Set<string>();
  /** Set for an export of splitbrain, whose errors add nothing to its statuses. */
  isOwnExport = false;
  readonly #mapping: FieldMapping;
  readonly #operations: ReadonlyMap<string, string>;
  readonly #statuses: ReadonlyMap<string, WordOutcome>;
  /** The words of `#statuses` that occurred as a status. They apply to no result. */
  readonly #foundStatuses = new Set<string>();
  /** The results of `map` whose status comes from `#statuses`. */
  readonly #withChosenStatus = new WeakSet<Fields>();
  readonly #errorsOfUncertainFailures = new Set<string>();
  readonly #roles = new Map<string, FieldRole>();
  /** The mapped fields that some record has. */
  readonly #found = new Set<string>();
  /** The spelling of each unused field. */
  readonly #unused = new Map<string, string>();

  /** @throws HistoryError if a mapping is invalid. */
  constructor(builder: HistoryBuilder, mappings: HistoryMappings) {
    validateMappings(mappings);
    builder.unusedCells = this.cells;
    this.#mapping = mappings.fields ?? {};
    this.#operations = indexByWord(mappings.operations);
    this.#statuses = indexByWord(mappings.statuses);
    for (const [name, role] of Object.entries(this.#mapping))
      this.#roles.set(normalizeFieldName(name), role);
  }

  get hasMapping(): boolean {
    return this.#roles.size + this.#operations.size + this.#statuses.size > 0;
  }

  renameOperation(f: string): string {
    return this.#operations.get(toWord(f)) ?? f;
  }

  getRole(name: string): FieldRole | undefined {
    return this.#roles.get(name);
  }

  maps(role: FieldRole): boolean {
    return this.hasMapping && [...this.#roles.values()].includes(role);
  }

  /** Whether a field, as the file spells it, is ignored, or needs only its values to be kept. */
  canSkip(spelled: string): boolean {
    const name = normalizeFieldName(spelled);
    if (this.#roles.has(name)) return this.#roles.get(name) === 'ignore';
    if ([...this.#roles.keys()].some((path) => path.startsWith(`${name}.`))) return false;
    return this.#unused.has(name) && findDefaultRole(name) === undefined;
  }

  /**
   * Renames each mapped field to its role. It replaces the fields that have this role by default,
   * except that all fields of a key form one key.
   * @throws HistoryError if two fields of the record have the same role.
   */
  map(record: Fields, spell: Spell, position: SourcePlace): Fields {
    if (!this.hasMapping) return record;
    const fields = [...this.#roles.keys()].reduce(liftNestedField, record);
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
          // The rest of an object, after one of its members got the role
          if (isRecord(mapped.get(replaced)))
            this.cells.addNested(spell(replaced), mapped.get(replaced));
          mapped.delete(replaced);
        }
        mapped.set(role, cell);
      }
    }
    let hasChosenStatus = false;
    for (const [name, cell] of mapped) {
      if (cell === undefined || typeof cell === 'object') continue;
      const word = toWord(typeof cell === 'string' ? cell : canonicalJson(cell));
      if (COLUMNS.name.includes(name)) mapped.set(name, this.#operations.get(word) ?? cell);
      else if (COLUMNS.status.includes(name) && this.#statuses.has(word)) {
        mapped.set(name, OUTCOME_CELLS[this.#statuses.get(word)!]);
        hasChosenStatus = true;
        if (word !== '*') this.#foundStatuses.add(word);
      }
    }
    const result = Object.fromEntries(mapped);
    if (hasChosenStatus) this.#withChosenStatus.add(result);
    return result;
  }

  /**
   * Records an operation that failed according to its status, as opposed to an event type.
   * @param fields The result of {@link map} that holds the status.
   */
  noteFailure(fields: Fields, status: unknown, error: unknown): void {
    if (!this.#withChosenStatus.has(fields) && !isHttpRefusal(status) && !isHttpRefusal(error))
      this.#errorsOfUncertainFailures.add(isError(error) ? formatWord(error) : '');
  }

  /** Records the non-empty fields that are not in `used`. */
  noteUnused(fields: Fields, used: readonly string[], spell: Spell): void {
    for (const name of Object.keys(fields)) {
      const cell = fields[name] ?? '';
      if (cell === '' || used.includes(name)) continue;
      this.#addUnused(name, spell);
      this.cells.addNested(this.#unused.get(name)!, cell);
    }
  }

  /** Keeps the fields inside the objects that got their role by a usual name, and not from the user. */
  noteEnvelopes(fields: Fields, used: readonly string[], spell: Spell): void {
    for (const name of used) {
      if (!isRecord(fields[name])) continue;
      const role = VALUE_ROLES.find((one) => DEFAULT_NAMES[one].includes(name));
      if (role !== undefined && !(name === role && this.maps(role)))
        this.cells.addEnvelope({ name: spell(name), role }, fields[name]);
    }
  }

  /** Returns the name under which the values of an unused field are kept, unless it is ignored. */
  findUnusedName(spelled: string): string | undefined {
    const name = normalizeFieldName(spelled);
    return this.#roles.has(name) ? undefined : this.#unused.get(name);
  }

  /**
   * Like {@link noteUnused}, for a nested record as the file spells it.
   * @param prefix The path to the record, with a final dot.
   */
  noteRecord(record: Fields, used: readonly string[], position: SourcePlace, prefix = ''): void {
    const named = this.map(normalizeFieldNames(record), spellAsIn(record), position);
    this.noteUnused(named, used, (name) => prefix + spellAsIn(record)(name));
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
  finish(
    { columns, dialect }: History,
    source: { readonly isJepsen?: boolean; readonly hasChosenInitial?: boolean } = {},
  ): History {
    const warnings: string[] = [];
    const [first] = this.#unused.values();
    if (first !== undefined)
      warnings.push(`Ignored ${this.describeUnused()!} (--field NAME=ROLE gives a field a role).`);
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
    const cause = `the field ${JSON.stringify(this.cells.dropped)} was not examined, because the history has too many fields (pass --field NAME=ignore for those that do not matter)`;
    const gaps =
      this.cells.dropped === undefined
        ? columns.gaps
        : [...(columns.gaps ?? []), { missing: 'operations', cause } as const];
    const words = [...this.#statuses].filter(
      ([word]) =>
        !this.#foundStatuses.has(word) || columns.errors.some((text) => toWord(text) === word),
    );
    const fields = {
      ...source,
      warnings,
      hasMappedResults: this.maps('output'),
      chosenRoles: [...this.#roles.values()],
      wordOutcomes: new Map(words),
      errorsWithoutStatus: this.errorsWithoutStatus,
      errorsOfUncertainFailures: new Set(this.isOwnExport ? [] : this.#errorsOfUncertainFailures),
      isOwnExport: this.isOwnExport,
    };
    return applyWordOutcomes(new History({ ...columns, gaps, fields }, dialect));
  }

  #addUnused(name: string, spell: Spell): void {
    if (!this.#unused.has(name)) this.#unused.set(name, spell(name));
  }
}

function indexByWord<T>(mapping: Readonly<Record<string, T>> = {}): Map<string, T> {
  return new Map(Object.entries(mapping).map(([text, value]) => [toWord(text), value]));
}

function throwSameRole(names: readonly string[], role: FieldRole, position: SourcePlace): never {
  throw new HistoryError(
    position,
    `the fields ${names.map((name) => JSON.stringify(name)).join(' and ')} both have the role ${role}`,
    'only one of them in each record',
    'Map one of them, and ignore the other.',
  );
}
