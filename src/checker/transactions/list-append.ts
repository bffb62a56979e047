import { NOTHING, type Dependencies, type OpenVersions } from './dependency.ts';
import { Findings } from './findings.ts';
import { iterateMultiKeyReads } from './first-reads.ts';
import { FracturedLists } from './fractured-lists.ts';
import type { ListKey, ListRead } from './list-reads.ts';
import type { Transaction } from './transaction.ts';
import type { TransactionFormatter } from './transaction-formatter.ts';

/** Information about the rest of a history, for analysing a subset of its transactions. */
export interface AnalysisContext {
  /** Whether a transaction outside the subset wrote the value. */
  readonly writtenElsewhere: (key: number, value: number) => boolean;
  /** Overrides `DIRECT_EDGES`, the threshold above which rw edges go through an auxiliary node. */
  readonly directEdges?: number;
  /** The contents of every list before the first operation. */
  readonly initialList?: readonly number[];
}

export const WHOLE_HISTORY: AnalysisContext = { writtenElsewhere: () => false };

/**
 * Infers the dependencies of a list-append history. A list contains its own history, so the longest
 * read of a key gives its version order. Appends that were never read come after it, in an unknown
 * order.
 */
export function analyseLists(
  all: readonly Transaction[],
  keys: ReadonlyMap<number, ListKey>,
  formatter: TransactionFormatter,
  context = WHOLE_HISTORY,
): Dependencies {
  const analyser = new ListAnalyser(all, formatter, context);
  const orders = [...keys.values()].map((key) => analyser.order(key));
  analyser.selectTransactions();
  for (const order of orders) analyser.link(order);
  analyser.findFracturedReads(orders);
  return analyser.result();
}

/** The version order of one key. */
export interface ListOrder {
  readonly key: ListKey;
  readonly elements: readonly number[];
  readonly position: ReadonlyMap<number, number>;
  readonly reader: number;
}

function isPrefix(list: Int32Array, elements: readonly number[]): boolean {
  if (list.length > elements.length) return false;
  for (let at = 0; at < list.length; at += 1) if (list[at] !== elements[at]) return false;
  return true;
}

class ListAnalyser {
  readonly #all: readonly Transaction[];
  readonly #formatter: TransactionFormatter;
  readonly #elsewhere: AnalysisContext['writtenElsewhere'];
  readonly #initial: readonly number[];
  readonly #observed = new Set<number>();
  /** Each transaction's index in the dependency graph, or -1 if it is not in the graph. */
  readonly #id: Int32Array;
  readonly #transactions: Transaction[] = [];
  readonly #found: Findings;
  readonly #open: OpenVersions[] = [];

  constructor(
    all: readonly Transaction[],
    formatter: TransactionFormatter,
    context: AnalysisContext,
  ) {
    this.#all = all;
    this.#formatter = formatter;
    this.#elsewhere = context.writtenElsewhere;
    this.#initial = context.initialList ?? [];
    this.#found = new Findings(all, formatter, context.directEdges);
    this.#id = new Int32Array(all.length).fill(-1);
  }

  result(): Dependencies {
    return {
      transactions: this.#transactions,
      auxiliaryNodes: this.#found.auxiliaryNodes,
      edges: this.#found.edges,
      open: this.#open,
      atomicEdges: [],
      anomalies: this.#found.anomalies,
    };
  }

  /**
   * Selects the transactions of the graph: the committed ones, and any other one whose append was
   * read.
   */
  selectTransactions(): void {
    for (const [index, transaction] of this.#all.entries()) {
      if (transaction.outcome !== 'committed' && !this.#observed.has(index)) continue;
      this.#id[index] = this.#transactions.length;
      this.#transactions.push(transaction);
    }
    this.#found.transactionCount = this.#transactions.length;
  }

  /**
   * Derives a key's version order from its longest read, and reports reads and elements that
   * contradict it.
   */
  order(key: ListKey): ListOrder {
    let longest: ListRead | undefined;
    for (const read of key.reads)
      if (read.list.length > (longest?.list.length ?? 0)) longest = read;
    const elements = [...(longest?.list ?? [])];
    const position = new Map<number, number>();
    elements.forEach((element, at) => {
      if (!position.has(element)) position.set(element, at);
    });
    const order = { key, elements, position, reader: longest?.transaction ?? -1 };
    const repeated = elements.find((element, at) => position.get(element) !== at);
    if (repeated !== undefined)
      this.#found.report(
        'duplicate-elements',
        [order.reader],
        (r) =>
          `${r} read ${this.#formatter.key(key.key)} with a duplicate ${this.#formatter.value(repeated)}: ${this.#formatter.list(elements)}`,
      );
    const dirty = new Set<number>();
    if (longest !== undefined) this.#checkElements(longest, key, dirty);
    for (const read of key.reads)
      // If the list is a prefix of the longest one, its elements have already been checked.
      if (!this.#checkRead(read, order)) this.#checkElements(read, key, dirty);
    this.#checkProgramOrder(order);
    return order;
  }

  /**
   * Reports the anomalies of one read. Returns false if its list is not a prefix of the version
   * order.
   */
  #checkRead(read: ListRead, order: ListOrder): boolean {
    const { key, list, transaction, future } = read;
    if (future !== undefined)
      this.#found.report(
        'G1c',
        [transaction],
        (t) =>
          `${t} read ${this.#formatter.key(key)} containing ${this.#formatter.value(future)}, which the same transaction appended only later`,
        ['future-read', 'circular-information-flow'],
      );
    else if (!read.internal)
      this.#found.report(
        'internal',
        [transaction],
        (t) =>
          `${t} read ${this.#formatter.key(key)} as ${this.#formatter.list(list)}, which contradicts what the same transaction had read and appended before`,
      );
    if (this.#initial.some((element, at) => element !== list[at]))
      this.#found.report(
        'incompatible-order',
        [transaction],
        (t) =>
          `${t} read ${this.#formatter.key(key)} as ${this.#formatter.list(list)}, which does not start with the initial list ${this.#formatter.list(this.#initial)}`,
      );
    const fits = isPrefix(list, order.elements);
    if (!fits)
      this.#found.report(
        'incompatible-order',
        [transaction, order.reader],
        (a, b) =>
          `${a} read ${this.#formatter.key(key)} as ${this.#formatter.list(list)} and ${b} read it as ${this.#formatter.list(order.elements)}, but no order of appends produces both`,
      );
    const top = list[read.base - 1];
    const append = top === undefined ? undefined : order.key.appends.get(top);
    if (append !== undefined && !append.last && append.transaction !== transaction)
      this.#found.report(
        'G1b',
        [append.transaction, transaction],
        (a, b) =>
          `${b} read ${this.#formatter.key(key)} up to ${this.#formatter.value(top!)}, an intermediate state of ${a}, which then appended more to it`,
      );
    return fits;
  }

  /**
   * Records whose appends were read, and reports each element that was never appended or whose
   * transaction aborted.
   */
  #checkElements(
    { transaction, list }: ListRead,
    { key, appends }: ListKey,
    dirty: Set<number>,
  ): void {
    list.forEach((element, at) => {
      const append = appends.get(element);
      if (append === undefined && (this.#initial[at] === element || this.#elsewhere(key, element)))
        return;
      if (append !== undefined) this.#observed.add(append.transaction);
      const outcome = append === undefined ? 'nowhere' : this.#all[append.transaction]!.outcome;
      if ((outcome !== 'nowhere' && outcome !== 'aborted') || dirty.has(element)) return;
      dirty.add(element);
      const what = `${this.#formatter.value(element)} in ${this.#formatter.key(key)}`;
      if (append === undefined) {
        this.#found.report(
          'garbage-read',
          [transaction],
          (t) => `${t} read ${what}, which no transaction appended`,
        );
        return;
      }
      this.#found.report(
        'G1a',
        [append.transaction, transaction],
        (a, t) => `${t} read ${what}, which ${a} had appended, but ${a} aborted`,
        ['dirty-read'],
      );
      const updater = [...list.subarray(at + 1)]
        .map((later) => appends.get(later)?.transaction)
        .find((index) => index !== undefined && this.#all[index]!.outcome !== 'aborted');
      if (updater !== undefined)
        this.#found.report(
          'dirty-update',
          [append.transaction, updater, transaction],
          (a, u) =>
            `${u} appended to ${this.#formatter.key(key)} on top of ${what}, which ${a} had appended, but ${a} aborted`,
        );
    });
  }

  /** Checks that each transaction's appends to a key appear in program order and without gaps. */
  #checkProgramOrder({ key, position, reader }: ListOrder): void {
    const last = new Map<number, number>();
    for (const [element, { transaction }] of key.appends) {
      if (this.#all[transaction]!.outcome === 'aborted') continue;
      const at = position.get(element) ?? Infinity;
      const before = last.get(transaction) ?? -1;
      if (at < before)
        this.#found.report(
          'incompatible-order',
          [transaction, reader],
          (t, r) =>
            `${t}'s append to ${this.#formatter.key(key.key)} before ${this.#formatter.value(element)} is out of order or missing in the list that ${r} read`,
        );
      last.set(transaction, Math.max(before, at));
    }
  }

  link(order: ListOrder): void {
    const { elements, key, position } = order;
    const owner = (element: number): number => {
      const append = key.appends.get(element);
      return append === undefined ? -1 : this.#id[append.transaction]!;
    };
    // For each list position, find the previous and the next element whose transaction is in the
    // graph.
    const owners = elements.map(owner);
    const before = new Int32Array(elements.length + 1).fill(-1);
    const next = new Int32Array(elements.length + 1).fill(-1);
    for (let at = 0; at < elements.length; at += 1)
      before[at + 1] = owners[at]! >= 0 ? at : before[at]!;
    for (let at = elements.length - 1; at >= 0; at -= 1)
      next[at] = owners[at]! >= 0 ? at : next[at + 1]!;
    for (let at = 0; at < elements.length; at += 1) {
      const last = before[at]!;
      if (last >= 0)
        this.#found.addEdge(
          owners[last]!,
          owners[at]!,
          'ww',
          key.key,
          elements[last]!,
          elements[at]!,
        );
    }
    const unread = new Map<number, number>();
    for (const element of key.appends.keys())
      if (!position.has(element) && owner(element) >= 0 && !unread.has(owner(element)))
        unread.set(owner(element), element);
    const top = before[elements.length]!;
    if (top >= 0)
      for (const [writer, element] of unread)
        this.#found.addEdge(owners[top]!, writer, 'ww', key.key, elements[top]!, element);
    if (unread.size > 1)
      this.#open.push({
        key: key.key,
        writers: [...unread.keys()],
        values: [...unread.values()],
        readers: [],
        read: [],
      });
    const ofTop: number[] = [];
    const updates = new Map<number, number>();
    for (const read of key.reads) {
      const reader = this.#id[read.transaction]!;
      // A list that contradicts the version order has been reported already, so clamping its length
      // loses nothing.
      const length = Math.min(read.base, elements.length);
      const seen = before[length]!;
      if (seen >= 0)
        this.#found.addEdge(owners[seen]!, reader, 'wr', key.key, elements[seen]!, elements[seen]!);
      const missed = next[length]!;
      // If the reader itself appended the next element, no edge is added: its ww edges already lead
      // to the later versions.
      if (missed >= 0)
        this.#found.addEdge(
          reader,
          owners[missed]!,
          'rw',
          key.key,
          elements[length - 1] ?? NOTHING,
          elements[missed]!,
        );
      else if (ofTop.at(-1) !== reader) ofTop.push(reader);
      if (read.updates && read.internal) this.#findLostUpdate(read, updates);
    }
    this.#found.addAntiDependencies(ofTop, unread, key.key, elements.at(-1) ?? NOTHING);
  }

  /**
   * Reports a lost update. `updates` maps a list length to the first transaction that read that
   * version and appended to it.
   */
  #findLostUpdate({ transaction, key, list, base }: ListRead, updates: Map<number, number>): void {
    const other = updates.get(base);
    if (other === undefined) updates.set(base, transaction);
    else if (other !== transaction)
      this.#found.report(
        'lost-update',
        [other, transaction],
        (a, b) =>
          `${a} and ${b} both read ${this.#formatter.key(key)} as ${this.#formatter.list(list.slice(0, base))} and appended to it, so neither saw the other's append`,
      );
  }

  /** Reports transactions that saw only some of another transaction's appends. */
  findFracturedReads(orders: readonly ListOrder[]): void {
    const fractured = new FracturedLists(this.#all, orders);
    const reads = orders.flatMap(({ key }) => key.reads);
    for (const [transaction, firstReads] of iterateMultiKeyReads(reads, this.#all.length)) {
      const found = fractured.find(firstReads);
      if (found === undefined || found.writer === transaction) continue;
      const { writer, seen, missed } = found;
      this.#found.report(
        'fractured-read',
        [writer, transaction],
        (a, b) =>
          `${b} read ${this.#formatter.value(seen.element)} in ${this.#formatter.key(seen.key)}, which ${a} appended, but not ${this.#formatter.value(missed.element)} in ${this.#formatter.key(missed.key)}, which ${a} also appended`,
      );
    }
  }
}
