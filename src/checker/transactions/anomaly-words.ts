import { because, fact, factText, tell, type Fact } from '../verdict/fact.ts';
import type { Anomaly, AnomalyAlias } from './anomaly.ts';
import type { Cycle } from './cycles.ts';
import type { Dependency, DependencyType } from './dependency.ts';
import type { TransactionWords } from './transaction-words.ts';

/**
 * Describes a dependency cycle as an anomaly, with one reason per edge. `isRead` reports whether
 * any read returned a given list element.
 */
export function anomalyOf(
  cycle: Cycle,
  words: TransactionWords,
  lists: boolean,
  isRead: (key: number, element: number) => boolean = () => true,
): Anomaly {
  const { edges } = cycle;
  const stale = cycle.aliases.includes('stale-read') ? edges.find(isMiss) : undefined;
  const lost = stale !== undefined && lists && !isRead(stale.key, stale.later);
  const aliases: readonly AnomalyAlias[] = lost ? ['lost-append', ...cycle.aliases] : cycle.aliases;
  return {
    name: cycle.name,
    aliases,
    operations: operationsOf(edges, words),
    ...tell(
      { ...sentence({ ...cycle, aliases }, words, lists), kind: aliases[0] ?? cycle.name },
      reasonsOf(edges, words, lists),
    ),
  };
}

/**
 * Describes a cycle that arises because a transaction saw only some of another transaction's
 * writes.
 */
export function fracturedRead(
  { name, edges }: Cycle,
  words: TransactionWords,
  lists: boolean,
): Anomaly {
  const { seen, to, key, later } = edges.find((edge) => edge.seen !== undefined)!;
  const reader = words.name(seen!.reader);
  const writer = words.name(edges.find((edge) => edge.seen !== undefined)!.from);
  return {
    name: 'fractured-read',
    aliases: [],
    operations: operationsOf(edges, words),
    ...tell(
      {
        ...fact`Fractured read: ${reader} read ${words.key(seen!.key)} = ${words.value(seen!.value)} from ${writer} and ${words.key(key)} = ${words.value(later)} from ${words.name(to)}, but neither order of these writers produces both values${name === 'G0' && edges.length === 2 ? '' : ', given what other transactions read'}.`,
        kind: 'fractured-read',
      },
      reasonsOf(edges, words, lists),
    ),
  };
}

const isMiss = (edge: Dependency): boolean => edge.type === 'rw';

/** Returns the indices of all operations that the reasons for these edges mention. */
function operationsOf(edges: readonly Dependency[], words: TransactionWords): number[] {
  const named = new Set<number>();
  const note = ({ from, to, seen, because }: Dependency): void => {
    for (const id of [from, to, ...(seen === undefined ? [] : [seen.reader])])
      named.add(words.operation(id));
    because?.forEach(note);
  };
  edges.forEach(note);
  return [...named].sort((a, b) => a - b);
}

/** Explains each edge of a cycle, without repeating a reason. */
function reasonsOf(edges: readonly Dependency[], words: TransactionWords, lists: boolean): Fact[] {
  const all = edges.flatMap((edge) => reasons(edge, words, lists));
  const distinct = new Map(all.map((reason) => [factText(reason), reason]));
  return [...distinct.values(), circle(edges, words)];
}

function circle(edges: readonly Dependency[], words: TransactionWords): Fact {
  const ids = [...edges.map((edge) => edge.from), edges[0]!.from];
  return because(
    'circle',
    fact`This is a cycle: ${ids.map((id) => words.name(id)).join(' before ')}.`,
  );
}

function reasons(edge: Dependency, words: TransactionWords, lists: boolean): Fact[] {
  const { kind = edge.type, ...told } = words.because(edge, lists);
  const line = because(kind, fact`${told}.`);
  if (edge.because === undefined || edge.because.length === 0) return [line];
  const [first] = edge.because;
  return [
    ...edge.because.flatMap((inner) => reasons(inner, words, lists)),
    because(
      kind,
      fact`${line} This version order is forced, because ${words.name(first!.from)} must come before ${words.name(edge.because.at(-1)!.to)}.`,
    ),
  ];
}

function sentence({ name, aliases, edges }: Cycle, words: TransactionWords, lists: boolean): Fact {
  const label = title(name, aliases);
  const [a, b] = [words.name(edges[0]!.from), words.name(edges[0]!.to)];
  const all = edges.map((edge) => words.name(edge.from)).join(', ');
  if (aliases.includes('write-skew'))
    return fact`${label}: ${a} and ${b} each read what the other overwrote, so neither can come first.`;
  if (aliases.includes('long-fork')) {
    const names = (type: DependencyType): string[] => {
      const ids = edges.filter((edge) => edge.type === type).map((edge) => edge.from);
      return ids.sort((x, y) => x - y).map((id) => words.name(id));
    };
    const [readers, writers] = [names('rw'), names('wr')];
    return fact`${label}: ${readers.join(' and ')} saw the writes of ${writers.join(' and ')} in opposite orders.`;
  }
  const missed = edges.find(isMiss);
  if (missed !== undefined && aliases.includes('stale-read')) {
    const ended = name.endsWith('-process')
      ? 'the same process had done so earlier'
      : `${words.name(missed.to)} had completed before ${words.name(missed.from)} started`;
    const never = aliases.includes('lost-append') ? ', and no read ever returned that element' : '';
    return fact`${label}: ${words.missed(missed, lists)}, although ${ended}${never}.`;
  }
  const early = edges.find((edge) => edge.type === 'wr');
  if (early !== undefined && aliases.includes('future-read')) {
    const [reader, writer] = [words.name(early.to), words.name(early.from)];
    const began = name.endsWith('-process')
      ? `the same process did so only after ${reader}`
      : `${writer} started only after ${reader} had completed`;
    return fact`${label}: ${words.read(early, lists)}, although ${began}.`;
  }
  if (name.startsWith('G-single') && missed !== undefined)
    return fact`${label}: ${words.missed(missed, lists)}, although another dependency orders it after ${words.name(missed.to)}.`;
  if (name.startsWith('G0'))
    return fact`${label}: ${all} overwrote each other's writes in a cycle.`;
  if (name.startsWith('G1c'))
    return fact`${label}: ${all} depend on each other's writes in a cycle.`;
  return fact`${label}: the dependencies between ${all} form a cycle.`;
}

function title(name: string, aliases: readonly AnomalyAlias[]): string {
  const names: Readonly<Record<string, string>> = {
    G0: 'Write cycle',
    G1c: 'Circular information flow',
    'G-single': 'Read skew',
    'G-nonadjacent': 'Non-adjacent anti-dependency cycle',
    'G2-item': 'Anti-dependency cycle',
  };
  if (aliases.includes('write-skew')) return `Write skew (${name})`;
  if (aliases.includes('long-fork')) return `Long fork (${name})`;
  if (aliases.includes('lost-append')) return `Lost append (${name})`;
  if (aliases.includes('stale-read')) return `Stale read (${name})`;
  if (aliases.includes('future-read')) return `Future read (${name})`;
  const plain = name.replace(/-(process|realtime)$/, '');
  const suffix = name.endsWith('-realtime')
    ? ' with real-time order'
    : name.endsWith('-process')
      ? ' with process order'
      : '';
  return `${names[plain] ?? plain}${suffix} (${name})`;
}

const DIRECT_TITLES: Readonly<Record<string, string>> = {
  G1a: 'Dirty read (G1a)',
  G1b: 'Intermediate read (G1b)',
  G1c: 'Read of its own later write (G1c)',
  internal: 'Internal inconsistency (internal)',
  'lost-update': 'Lost update',
  'fractured-read': 'Fractured read',
  'dirty-update': 'Dirty update',
  'duplicate-elements': 'Duplicate elements',
  'incompatible-order': 'Incompatible orders (incompatible-order)',
  'garbage-read': 'Read of a value that was never written (garbage-read)',
};

/** Prefixes the text of a non-cycle anomaly with its title. */
export function titled(direct: Anomaly): Anomaly {
  const { name, anomaly, reasons: why } = direct;
  const sentence = fact`${DIRECT_TITLES[name] ?? name}: ${anomaly}.`;
  return { ...direct, ...tell({ ...sentence, kind: anomaly.kind }, why) };
}
