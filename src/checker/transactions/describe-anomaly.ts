import { because, fact, factText, renderViolation, type Fact } from '../verdict/fact.ts';
import type { Anomaly, AnomalyAlias } from './anomaly.ts';
import type { Cycle } from './cycles.ts';
import type { Dependency, DependencyType } from './dependency.ts';
import type { TransactionFormatter } from './transaction-formatter.ts';

/**
 * Describes a dependency cycle as an anomaly, with one reason per edge. `isRead` reports whether
 * any read returned a given list element.
 */
export function describeCycleAnomaly(
  cycle: Cycle,
  formatter: TransactionFormatter,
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
    operations: listOperations(edges, formatter),
    ...renderViolation(
      { ...summarize({ ...cycle, aliases }, formatter, lists), kind: aliases[0] ?? cycle.name },
      explainCycle(edges, formatter, lists),
    ),
  };
}

/**
 * Describes a cycle that arises because a transaction saw only some of another transaction's
 * writes.
 */
export function describeFracturedRead(
  { name, edges }: Cycle,
  formatter: TransactionFormatter,
  lists: boolean,
): Anomaly {
  const { seen, to, key, later } = edges.find((edge) => edge.seen !== undefined)!;
  const reader = formatter.name(seen!.reader);
  const writer = formatter.name(edges.find((edge) => edge.seen !== undefined)!.from);
  return {
    name: 'fractured-read',
    aliases: [],
    operations: listOperations(edges, formatter),
    ...renderViolation(
      {
        ...fact`Fractured read: ${reader} read ${formatter.key(seen!.key)} = ${formatter.value(seen!.value, seen!.key)} from ${writer} and ${formatter.key(key)} = ${formatter.value(later, key)} from ${formatter.name(to)}, but neither order of these writers produces both values${name === 'G0' && edges.length === 2 ? '' : ', given what other transactions read'}.`,
        kind: 'fractured-read',
      },
      explainCycle(edges, formatter, lists),
    ),
  };
}

const isMiss = (edge: Dependency): boolean => edge.type === 'rw';

/** Returns the indices of all operations that the reasons for these edges mention. */
function listOperations(edges: readonly Dependency[], formatter: TransactionFormatter): number[] {
  const named = new Set<number>();
  const note = ({ from, to, seen, because }: Dependency): void => {
    for (const id of [from, to, ...(seen === undefined ? [] : [seen.reader])])
      named.add(formatter.operation(id));
    because?.forEach(note);
  };
  edges.forEach(note);
  return [...named].sort((a, b) => a - b);
}

/** Explains each edge of a cycle, without repeating a reason. */
function explainCycle(
  edges: readonly Dependency[],
  formatter: TransactionFormatter,
  lists: boolean,
): Fact[] {
  const all = edges.flatMap((edge) => reasons(edge, formatter, lists));
  const distinct = new Map(all.map((reason) => [factText(reason), reason]));
  return [...distinct.values(), formatCycle(edges, formatter)];
}

function formatCycle(edges: readonly Dependency[], formatter: TransactionFormatter): Fact {
  const ids = [...edges.map((edge) => edge.from), edges[0]!.from];
  return because(
    'circle',
    fact`This is a cycle: ${ids.map((id) => formatter.name(id)).join(' before ')}.`,
  );
}

function reasons(edge: Dependency, formatter: TransactionFormatter, lists: boolean): Fact[] {
  const { kind = edge.type, ...message } = formatter.explainEdge(edge, lists);
  const line = because(kind, fact`${message}.`);
  if (edge.because === undefined || edge.because.length === 0) return [line];
  const [first] = edge.because;
  return [
    ...edge.because.flatMap((inner) => reasons(inner, formatter, lists)),
    because(
      kind,
      fact`${line} This version order is forced, because ${formatter.name(first!.from)} must come before ${formatter.name(edge.because.at(-1)!.to)}.`,
    ),
  ];
}

function summarize(
  { name, aliases, edges }: Cycle,
  formatter: TransactionFormatter,
  lists: boolean,
): Fact {
  const label = formatTitle(name, aliases);
  const [a, b] = [formatter.name(edges[0]!.from), formatter.name(edges[0]!.to)];
  const all = edges.map((edge) => formatter.name(edge.from)).join(', ');
  if (aliases.includes('write-skew'))
    return fact`${label}: ${a} and ${b} each read what the other overwrote, so neither can come first.`;
  if (aliases.includes('long-fork')) {
    const names = (type: DependencyType): string[] => {
      const ids = edges.filter((edge) => edge.type === type).map((edge) => edge.from);
      return ids.sort((x, y) => x - y).map((id) => formatter.name(id));
    };
    const [readers, writers] = [names('rw'), names('wr')];
    return fact`${label}: ${readers.join(' and ')} saw the writes of ${writers.join(' and ')} in opposite orders.`;
  }
  const missed = edges.find(isMiss);
  if (missed !== undefined && aliases.includes('stale-read')) {
    const ended = name.endsWith('-process')
      ? 'the same process had done so earlier'
      : `${formatter.name(missed.to)} had completed before ${formatter.name(missed.from)} started`;
    const never = aliases.includes('lost-append') ? ', and no read ever returned that element' : '';
    return fact`${label}: ${formatter.describeMissedWrite(missed, lists)}, although ${ended}${never}.`;
  }
  const early = edges.find((edge) => edge.type === 'wr');
  if (early !== undefined && aliases.includes('future-read')) {
    const [reader, writer] = [formatter.name(early.to), formatter.name(early.from)];
    const began = name.endsWith('-process')
      ? `the same process did so only after ${reader}`
      : `${writer} started only after ${reader} had completed`;
    return fact`${label}: ${formatter.read(early, lists)}, although ${began}.`;
  }
  if (name.startsWith('G-single') && missed !== undefined)
    return fact`${label}: ${formatter.describeMissedWrite(missed, lists)}, although another dependency orders it after ${formatter.name(missed.to)}.`;
  if (name.startsWith('G0'))
    return fact`${label}: ${all} overwrote each other's writes in a cycle.`;
  if (name.startsWith('G1c'))
    return fact`${label}: ${all} depend on each other's writes in a cycle.`;
  return fact`${label}: the dependencies between ${all} form a cycle.`;
}

function formatTitle(name: string, aliases: readonly AnomalyAlias[]): string {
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
export function addTitle(direct: Anomaly): Anomaly {
  const { name, anomaly, reasons: why } = direct;
  const summarize = fact`${DIRECT_TITLES[name] ?? name}: ${anomaly}.`;
  return { ...direct, ...renderViolation({ ...summarize, kind: anomaly.kind }, why) };
}
