import { canonicalJson, isQuery, type History, type Operation } from '../../history/index.ts';
import { toAppendBase } from '../models/kv-store.ts';
import { because, fact, type Fact } from '../verdict/fact.ts';
import type { ValueSources } from './value-sources.ts';

const MAX_SOURCES = 3;
/**
 * Real-time order is listed for at most this many operations, because a longer list is unreadable.
 */
const MAX_ORDERED = 8;
const COLLECTIONS: readonly string[] = ['set', 'log'];

/** Collects the facts about the history that show why a counterexample has no valid order. */
export class Reasons {
  readonly facts: Fact[] = [];
  readonly #named = new Set<number>();
  /**
   * Pairs (writer, reader) that a reads-from fact already orders, so no real-time fact is needed
   * for them.
   */
  readonly #known = new Set<string>();
  readonly #history: History;
  readonly #core: readonly Operation[];
  readonly #sources: ValueSources;

  /**
   * `model` is the name of a built-in data type. For a user-defined one it is undefined, and only
   * real-time facts are given.
   */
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
      found.push(...this.#describeCollectionReads(model));
    else if (model !== undefined && model !== 'counter') {
      // A compare-and-set that wrote the observed value also read one, so its source is explained
      // too.
      const explained = new Set<number>();
      const queue = core.slice();
      for (const op of queue) {
        if (explained.has(op.index) || explained.size > MAX_ORDERED) continue;
        explained.add(op.index);
        const reason = this.#describeObservedValue(op, model);
        if (reason === undefined) continue;
        found.push(reason);
        const writers = this.#findWriters(op);
        for (const index of writers.length === 1 ? writers : [])
          if (history.columns.functions[history.columns.f[index]!] === 'cas')
            queue.push(history.operation(index));
      }
    }
    this.facts.push(...this.#describeRealTimeOrder(), ...found);
  }

  /** The operations outside the counterexample that a fact mentions. */
  get named(): readonly number[] {
    const inCore = new Set(this.#core.map(({ index }) => index));
    return [...this.#named].filter((index) => !inCore.has(index)).sort((a, b) => a - b);
  }

  #id(index: number): string {
    this.#named.add(index);
    return `#${index}`;
  }

  /**
   * Lists the real-time order of the mentioned operations, omitting pairs that follow by
   * transitivity.
   */
  #describeRealTimeOrder(): Fact[] {
    const named = this.named.map((index) => this.#history.operation(index));
    const all = [...this.#core, ...(this.#core.length + named.length > MAX_ORDERED ? [] : named)]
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
              fact`#${op.index} completed before #${later.index} started, so #${op.index} comes first.`,
            ),
          );
    }
    return facts;
  }

  /**
   * Returns the operations that may have written the value that `op` observed, or none if there are
   * too many to list.
   */
  #findWriteOfOtherKey(read: Operation, value: unknown): Operation | undefined {
    return this.#history
      .operations()
      .findLast(
        ({ f, key, input, status, invoke }) =>
          f === 'write' &&
          key !== read.key &&
          input === value &&
          status !== 'fail' &&
          invoke < read.complete,
      );
  }

  #findWriters(op: Operation): readonly number[] {
    const writers = this.#sources.of(op);
    const possible = writers.filter((index) => this.#history.columns.invoke[index]! < op.complete);
    return possible.length <= MAX_SOURCES ? possible : [];
  }

  #describeObservedValue(op: Operation, model: string): Fact | undefined {
    const seen = this.#sources.getObservedValue(op);
    if (seen === undefined) return undefined;
    const id = `#${op.index}`;
    const wrote = model === 'queue' || model === 'stack' ? 'added' : 'wrote';
    if (seen === null && (model === 'queue' || model === 'stack'))
      return because('found nothing', fact`${id} got an empty result.`);
    const text = canonicalJson(seen);
    const writers = this.#sources.of(op);
    const count = writers.filter((i) => this.#history.columns.invoke[i]! < op.complete).length;
    const initial = model !== 'queue' && model !== 'stack' && this.#sources.isInitial(seen);
    if (count > MAX_SOURCES)
      return because(
        'found too late',
        fact`${id} saw ${text}, but none of the ${count} operations that ${wrote} it fits into the order at that point.`,
      );
    if (count > 0) {
      const ids = this.#findWriters(op).map((index) => this.#id(index));
      const start = initial ? ' (it is also the initial value)' : '';
      if (ids.length === 1 && !initial) this.#known.add(`${this.#findWriters(op)[0]!} ${op.index}`);
      return because(
        'found what was put',
        fact`${id} saw ${text}, which only ${ids.join(', ')} ${wrote}${start}.`,
      );
    }
    if (initial)
      return because(
        'found the start',
        fact`${id} saw ${text}, the initial value, which exists only before the first write.`,
      );
    const failed = this.#sources.failed(seen)[0];
    if (failed !== undefined)
      return because(
        'found what failed',
        fact`${id} saw ${text}, whose only source is ${this.#id(failed)}, but ${this.#id(failed)} failed.`,
      );
    const elsewhere = writers.length === 0 ? this.#findWriteOfOtherKey(op, seen) : undefined;
    if (elsewhere !== undefined)
      return because(
        'found in another key',
        fact`${id} saw ${text}, which no operation wrote to this key. ${this.#id(elsewhere.index)} wrote it to ${String(elsewhere.key)}.`,
      );
    return writers.length === 0
      ? because('found what nobody put', fact`${id} saw ${text}, but no operation ${wrote} it.`)
      : because(
          'found before it was put',
          fact`${id} saw ${text}, but its earliest source, ${this.#id(writers[0]!)}, started only after ${id} had completed.`,
        );
  }

  /**
   * Lists which updates each read of a whole collection reflects, and where two reads contradict
   * each other.
   */
  #describeCollectionReads(model: string): Fact[] {
    const facts: Fact[] = [];
    const reads = this.#core.filter(
      (op) => isQuery(op) && (Array.isArray(op.output) || typeof op.output === 'string'),
    );
    const changes = this.#core.filter((op) => !isQuery(op) && op.f !== 'cas');
    for (const read of reads) {
      const alike = new Map<string, Operation[]>();
      for (const change of changes) {
        const name = canonicalJson(change.input);
        alike.set(name, [...(alike.get(name) ?? []), change]);
      }
      for (const [name, same] of alike) {
        const times = countOccurrences(read.output, same[0]!.input);
        const took = same.every(({ f }) => f === 'remove' || f === 'delete');
        const ids = same.map(({ index }) => `#${index}`).join(' and ');
        if (same.length === 1)
          facts.push(
            because(
              'shows',
              fact`#${read.index} ${times === 0 ? 'does not contain' : 'contains'} ${name}, which ${ids} ${took ? 'removed' : 'added'}.`,
            ),
          );
        else if (!took && model !== 'set')
          facts.push(
            because(
              'shows so often',
              fact`#${read.index} contains ${name} ${formatTimes(times)}, but ${ids} each added it.`,
            ),
          );
      }
      if (model !== 'set') facts.push(...findReversedPair(read, changes));
    }
    if (changes.length === 0)
      for (const read of reads) facts.push(...this.#describeUnwritten(read));
    if (changes.length === 0 && facts.length === 0 && model === 'log')
      for (const read of reads) facts.push(...this.#describeMisplaced(read));
    const [a, b] = reads;
    if (a !== undefined && b !== undefined && changes.length === 0)
      for (const [one, other] of [[a, b] as const, [b, a] as const]) {
        const missing = listElements(one.output).find(
          (element) => countOccurrences(other.output, element) === 0,
        );
        if (missing !== undefined)
          facts.push(
            because(
              'shows more',
              fact`#${one.index} contains ${canonicalJson(missing)}, but #${other.index} does not.`,
            ),
          );
      }
    return facts;
  }

  /**
   * Reports entries that a read of a log returned out of order or too many times, with the appends
   * behind them.
   */
  #describeMisplaced(read: Operation): Fact[] {
    const misplaced = this.#sources.findMisplaced(read);
    if (misplaced === undefined) return [];
    if (misplaced.wrong === 'number') {
      if (misplaced.puts.length > MAX_SOURCES) return [];
      const ids = misplaced.puts.map(({ index }) => this.#id(index));
      const element = canonicalJson(misplaced.element);
      return [
        because(
          'shows too often',
          fact`#${read.index} contains ${element} ${misplaced.times === 2 ? 'twice' : `${misplaced.times} times`}, but only ${ids} appended it.`,
        ),
      ];
    }
    const [first, second] = [misplaced.shownFirst, misplaced.endedFirst];
    return [
      because(
        'shows turned round',
        fact`#${read.index} has ${canonicalJson(first.input)} from ${this.#id(first.index)} before ${canonicalJson(second.input)} from ${this.#id(second.index)}.`,
      ),
    ];
  }

  /**
   * Reports an element of the read's result that was never added, was added too late, or whose add
   * failed.
   */
  #describeUnwritten(read: Operation): Fact[] {
    const unwritten = this.#sources.findUnwrittenElement(read);
    if (unwritten !== undefined) {
      const { element } = unwritten;
      const puts = this.#sources.findWriters(element);
      const text = canonicalJson(element);
      const failed = this.#sources.failed(element)[0];
      if (failed !== undefined)
        return [
          because(
            'found what failed',
            fact`#${read.index} contains ${text}, whose only source is ${this.#id(failed)}, but ${this.#id(failed)} failed.`,
          ),
        ];
      return [
        puts[0] === undefined
          ? because(
              'found what nobody put',
              fact`#${read.index} contains ${text}, but no operation added it.`,
            )
          : because(
              'found before it was put',
              fact`#${read.index} contains ${text}, but its earliest source, ${this.#id(puts[0])}, started only after #${read.index} had completed.`,
            ),
      ];
    }
    return [];
  }
}

/** Returns the elements of a list. A string has no identifiable elements, so it yields none. */
function listElements(output: unknown): readonly unknown[] {
  return Array.isArray(output) ? (output as unknown[]) : [];
}

/** Counts the occurrences of a substring or a list element in the result of a read. */
function countOccurrences(output: unknown, element: unknown): number {
  if (typeof output === 'string') {
    const text = toAppendBase(element);
    return text === '' ? 0 : output.split(text).length - 1;
  }
  const name = canonicalJson(element);
  return listElements(output).filter((other) => canonicalJson(other) === name).length;
}

function formatTimes(times: number): string {
  return times === 0 ? '0 times' : times === 1 ? 'once' : `${times} times`;
}

/** Finds two appends that the read returns in the opposite of their real-time order. */
function findReversedPair(read: Operation, changes: readonly Operation[]): Fact[] {
  const findPosition = (op: Operation): number => {
    if (countOccurrences(read.output, op.input) !== 1) return -1;
    if (typeof read.output === 'string') return read.output.indexOf(op.input as string);
    const name = canonicalJson(op.input);
    return listElements(read.output).findIndex((element) => canonicalJson(element) === name);
  };
  for (const first of changes)
    for (const second of changes)
      if (
        second.complete < first.invoke &&
        findPosition(first) >= 0 &&
        findPosition(first) < findPosition(second)
      )
        return [
          because(
            'shows turned round',
            fact`#${read.index} has ${canonicalJson(first.input)} before ${canonicalJson(second.input)}.`,
          ),
        ];
  return [];
}
