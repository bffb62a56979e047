import { canonicalJson } from '../../history/canonical-json.ts';
import type { History, Operation } from '../../history/history.ts';
import { because, fact, type Fact } from '../verdict/fact.ts';
import { answers } from '../../history/formats/operation-text.ts';
import type { ValueSources } from './value-sources.ts';

const MOST_SOURCES = 3;
/** So many operations are told apart by time; in a longer list nobody follows the lines. */
const MOST_ORDERED = 8;
const COLLECTIONS: readonly string[] = ['set', 'log'];

/** Why the operations of a core have no order: facts about the history. */
export class Reasons {
  readonly facts: Fact[] = [];
  readonly #named = new Set<number>();
  /** Pairs of which a line says that the second found what only the first had put there: that says who came first. */
  readonly #known = new Set<string>();
  readonly #history: History;
  readonly #core: readonly Operation[];
  readonly #sources: ValueSources;

  /** `model`: a data type by name. Of others only time tells anything: what their operations do is not known here. */
  constructor(
    history: History,
    core: readonly Operation[],
    sources: ValueSources,
    model: string | undefined,
  ) {
    this.#history = history;
    this.#core = core;
    this.#sources = sources;
    const texts = model === 'kv' && history.columns.functions.includes('append');
    const found: Fact[] = [];
    if (model !== undefined && (texts || COLLECTIONS.includes(model)))
      found.push(...this.#shown(model));
    else if (model !== undefined && model !== 'counter') {
      // What a compare-and-set left there may itself only have been possible at some moment: that is told, too.
      const told = new Set<number>();
      const ask = core.slice();
      for (const op of ask) {
        if (told.has(op.index) || told.size > MOST_ORDERED) continue;
        told.add(op.index);
        const reason = this.#found(op, model);
        if (reason === undefined) continue;
        found.push(reason);
        const writers = this.#possible(op);
        for (const index of writers.length === 1 ? writers : [])
          if (history.columns.functions[history.columns.f[index]!] === 'cas')
            ask.push(history.operation(index));
      }
    }
    this.facts.push(...this.#inTime(), ...found);
  }

  /** Operations beside the core that a line speaks of. */
  get named(): readonly number[] {
    const inCore = new Set(this.#core.map(({ index }) => index));
    return [...this.#named].filter((index) => !inCore.has(index)).sort((a, b) => a - b);
  }

  #id(index: number): string {
    this.#named.add(index);
    return `#${index}`;
  }

  /** Who comes first because it had ended, of all operations spoken of; the direct neighbours only, the others follow. */
  #inTime(): Fact[] {
    const named = this.named.map((index) => this.#history.operation(index));
    const all = [...this.#core, ...(this.#core.length + named.length > MOST_ORDERED ? [] : named)]
      .filter(({ status }) => status !== 'fail' || this.#core.length > 1)
      .sort((a, b) => a.index - b.index);
    const facts: Fact[] = [];
    for (const later of all) {
      const earlier = all.filter((op) => op.complete < later.invoke && op.status !== 'info');
      for (const op of earlier)
        if (
          !this.#known.has(`${op.index} ${later.index}`) &&
          !earlier.some((between) => op.complete < between.invoke)
        )
          facts.push(
            because(
              'ended first',
              fact`#${op.index} ended before #${later.index} began, so #${op.index} comes first.`,
            ),
          );
    }
    return facts;
  }

  /** The operations that may have put there what this one found. */
  #possible(op: Operation): readonly number[] {
    const writers = this.#sources.of(op);
    const possible = writers.filter((index) => this.#history.columns.invoke[index]! < op.complete);
    return possible.length <= MOST_SOURCES ? possible : [];
  }

  #found(op: Operation, model: string): Fact | undefined {
    const seen = this.#sources.seenBy(op);
    if (seen === undefined) return undefined;
    const id = `#${op.index}`;
    if (seen === null && (model === 'queue' || model === 'stack'))
      return because('found nothing', fact`${id} was told that there was nothing.`);
    const text = canonicalJson(seen);
    const writers = this.#sources.of(op);
    const count = writers.filter((i) => this.#history.columns.invoke[i]! < op.complete).length;
    const initial = model !== 'queue' && model !== 'stack' && this.#sources.isInitial(seen);
    if (count > MOST_SOURCES)
      return because(
        'found too late',
        fact`${id} found ${text}; none of the ${count} operations that put it there can lie where it is needed.`,
      );
    if (count > 0) {
      const ids = this.#possible(op).map((index) => this.#id(index));
      const start = initial ? ' after the start' : '';
      if (ids.length === 1 && !initial) this.#known.add(`${this.#possible(op)[0]!} ${op.index}`);
      return because(
        'found what was put',
        fact`${id} found ${text}, which only ${ids.join(', ')} put there${start}.`,
      );
    }
    if (initial)
      return because(
        'found the start',
        fact`${id} found ${text}, which is only there before the first change.`,
      );
    const failed = this.#sources.failed(seen)[0];
    if (failed !== undefined)
      return because(
        'found what failed',
        fact`${id} found ${text}, which only ${this.#id(failed)} tried to put there, and ${this.#id(failed)} failed.`,
      );
    return writers.length === 0
      ? because('found what nobody put', fact`${id} found ${text}, but no operation put it there.`)
      : because(
          'found before it was put',
          fact`${id} found ${text}, but ${this.#id(writers[0]!)}, the first to put it there, began only after ${id} had ended.`,
        );
  }

  /** What reads of a whole collection show of the others' elements, and where they contradict one another. */
  #shown(model: string): Fact[] {
    const facts: Fact[] = [];
    const reads = this.#core.filter(
      (op) => answers(op) && (Array.isArray(op.output) || typeof op.output === 'string'),
    );
    const changes = this.#core.filter((op) => !answers(op) && op.f !== 'cas');
    for (const read of reads) {
      const alike = new Map<string, Operation[]>();
      for (const change of changes) {
        const name = canonicalJson(change.input);
        alike.set(name, [...(alike.get(name) ?? []), change]);
      }
      for (const [name, same] of alike) {
        const times = timesIn(read.output, same[0]!.input);
        const took = same.every(({ f }) => f === 'remove' || f === 'delete');
        const ids = same.map(({ index }) => `#${index}`).join(' and ');
        if (same.length === 1)
          facts.push(
            because(
              'shows',
              fact`#${read.index} shows ${times === 0 ? 'no ' : ''}${name}, which ${ids} ${took ? 'took out' : 'put there'}.`,
            ),
          );
        else if (!took && model !== 'set')
          facts.push(
            because(
              'shows so often',
              fact`#${read.index} shows ${name} ${timesText(times)}, and ${ids} each put it there.`,
            ),
          );
      }
      if (model !== 'set') facts.push(...turnedRound(read, changes));
    }
    if (changes.length === 0) for (const read of reads) facts.push(...this.#strange(read));
    if (changes.length === 0 && facts.length === 0 && model === 'log')
      for (const read of reads) facts.push(...this.#misplaced(read));
    const [a, b] = reads;
    if (a !== undefined && b !== undefined && changes.length === 0)
      for (const [one, other] of [[a, b] as const, [b, a] as const]) {
        const missing = elementsOf(one.output).find(
          (element) => timesIn(other.output, element) === 0,
        );
        if (missing !== undefined)
          facts.push(
            because(
              'shows more',
              fact`#${one.index} shows ${canonicalJson(missing)}, which #${other.index} does not.`,
            ),
          );
      }
    return facts;
  }

  /** Entries that a read of a log shows turned round, or too often, and who had appended them. */
  #misplaced(read: Operation): Fact[] {
    const misplaced = this.#sources.misplacedIn(read);
    if (misplaced === undefined) return [];
    if (misplaced.wrong === 'number') {
      if (misplaced.puts.length > MOST_SOURCES) return [];
      const ids = misplaced.puts.map(({ index }) => this.#id(index));
      const element = canonicalJson(misplaced.element);
      return [
        because(
          'shows too often',
          fact`#${read.index} shows ${element} ${misplaced.times === 2 ? 'twice' : `${misplaced.times} times`}, and only ${ids} put it there.`,
        ),
      ];
    }
    const [first, second] = [misplaced.shownFirst, misplaced.endedFirst];
    return [
      because(
        'shows turned round',
        fact`#${read.index} shows ${canonicalJson(first.input)} of ${this.#id(first.index)} before ${canonicalJson(second.input)} of ${this.#id(second.index)}.`,
      ),
    ];
  }

  /** An element that was read and that nobody put there, or somebody who was told that it had failed. */
  #strange(read: Operation): Fact[] {
    const strange = this.#sources.strangeIn(read);
    if (strange !== undefined) {
      const { element } = strange;
      const puts = this.#sources.putting(element);
      const text = canonicalJson(element);
      const failed = this.#sources.failed(element)[0];
      if (failed !== undefined)
        return [
          because(
            'found what failed',
            fact`#${read.index} shows ${text}, which only ${this.#id(failed)} tried to put there, and ${this.#id(failed)} failed.`,
          ),
        ];
      return [
        puts[0] === undefined
          ? because(
              'found what nobody put',
              fact`#${read.index} shows ${text}, but no operation put it there.`,
            )
          : because(
              'found before it was put',
              fact`#${read.index} shows ${text}, but ${this.#id(puts[0])}, the first to put it there, began only after #${read.index} had ended.`,
            ),
      ];
    }
    return [];
  }
}

/** The elements of a list; a text has none that can be told apart. */
function elementsOf(output: unknown): readonly unknown[] {
  return Array.isArray(output) ? (output as unknown[]) : [];
}

/** How often a piece of a text, or an element of a list, is in what was read. */
function timesIn(output: unknown, element: unknown): number {
  if (typeof output === 'string')
    return typeof element === 'string' && element !== '' ? output.split(element).length - 1 : 0;
  const name = canonicalJson(element);
  return elementsOf(output).filter((other) => canonicalJson(other) === name).length;
}

function timesText(times: number): string {
  return times === 0 ? 'nowhere' : times === 1 ? 'once' : `${times} times`;
}

/** Two additions that the read shows in the wrong order: the one shown first began when the other had ended. */
function turnedRound(read: Operation, changes: readonly Operation[]): Fact[] {
  const placeOf = (op: Operation): number => {
    if (timesIn(read.output, op.input) !== 1) return -1;
    if (typeof read.output === 'string') return read.output.indexOf(op.input as string);
    const name = canonicalJson(op.input);
    return elementsOf(read.output).findIndex((element) => canonicalJson(element) === name);
  };
  for (const first of changes)
    for (const second of changes)
      if (second.complete < first.invoke && placeOf(first) >= 0 && placeOf(first) < placeOf(second))
        return [
          because(
            'shows turned round',
            fact`#${read.index} shows ${canonicalJson(first.input)} before ${canonicalJson(second.input)}.`,
          ),
        ];
  return [];
}
