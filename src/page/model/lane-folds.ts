import { Kind } from '../../sim/index.ts';
import type { OperationData } from '../../report/html/report-data.ts';
import type { RunModel } from './run-model.ts';
import type { Segment } from './states.ts';

/** Nodes that share one lane. */
export interface Fold {
  readonly kind: 'idle' | 'clients' | 'alike';
  readonly nodes: readonly number[];
}

/** The visible part of the diagram: the rows `firstRow <= row < endRow`, without the hidden nodes. */
export interface FoldWindow {
  readonly firstRow: number;
  readonly endRow: number;
  readonly hidden: ReadonlySet<number>;
  /** For each row, 1 if it sends a message that gets no arrow. */
  readonly repeated: Uint8Array | null;
  readonly listOperations: () => readonly OperationData[];
}

/** Up to this many lanes are easy to read, so none is folded. */
export const MAX_PLAIN_LANES = 5;
const MIN_IDLE_NODES = 2;
const MIN_ALIKE_SERVERS = 3;
/** States are compared at this many times. A few may differ, because messages take time. */
const SAMPLES = 200;
const MAX_DIFFERENT_SAMPLES = 2;
const MAX_PLAIN_CLIENTS = 6;
/** A large group of clients keeps this many lanes as examples. */
const EXAMPLE_CLIENTS = 2;

/** Finds the lanes that add nothing to a window of the diagram. */
export class LaneFolder {
  readonly #model: RunModel;
  readonly #segments: readonly (readonly Segment[])[];
  readonly #pinned: ReadonlySet<number>;
  /** For each node, its name without the number, such as `r` for r1. */
  readonly #stems: readonly string[];
  readonly #cooperatingStems: ReadonlySet<string>;

  constructor(model: RunModel, segments: readonly (readonly Segment[])[]) {
    this.#model = model;
    this.#segments = segments;
    this.#pinned = findPinnedNodes(model);
    this.#stems = model.names.map((name) => name.replace(/\d+$/, ''));
    this.#cooperatingStems = findCooperatingStems(model, this.#stems);
  }

  fold(window: FoldWindow): Fold[] {
    const { nodes } = this.#model.data.head;
    const shown = [...nodes.keys()].filter((node) => !window.hidden.has(node));
    // A history without a trace has nothing but its clients to show.
    if (shown.length <= MAX_PLAIN_LANES || this.#model.count === 0) return [];
    const foldable = shown.filter((node) => !this.#pinned.has(node));
    const active = this.#findActiveNodes(window);
    const idle = foldable.filter((node) => active[node] === 0 && this.#rests(node, window));
    const isIdleFolded = idle.length >= MIN_IDLE_NODES && idle.length < shown.length;
    const rest = isIdleFolded ? foldable.filter((node) => !idle.includes(node)) : foldable;
    const clients = rest.filter((node) => nodes[node]!.kind === 'client');
    const servers = rest.filter((node) => nodes[node]!.kind === 'server');
    const folds = this.#foldAlikeServers(servers, window);
    if (isIdleFolded) folds.push({ kind: 'idle', nodes: idle });
    if (clients.length > MAX_PLAIN_CLIENTS)
      folds.push({ kind: 'clients', nodes: clients.slice(EXAMPLE_CLIENTS) });
    return folds;
  }

  /** Returns 1 for each node that has an operation, a mark or an arrow in the window. */
  #findActiveNodes({ firstRow, endRow, repeated, listOperations }: FoldWindow): Uint8Array {
    const { kind, node, peer, cause } = this.#model.data.rows;
    const active = new Uint8Array(this.#stems.length);
    for (const operation of listOperations()) active[operation.node] = 1;
    for (let row = firstRow; row < endRow; row += 1) {
      const rowKind = kind[row];
      if (rowKind === Kind.MARK || rowKind === Kind.PRINT) active[node[row]!] = 1;
      if (rowKind !== Kind.SEND && rowKind !== Kind.DELIVER && rowKind !== Kind.DROP) continue;
      if (repeated?.[rowKind === Kind.SEND ? row : cause[row]!] === 1) continue;
      active[node[row]!] = 1;
      active[peer[row]!] = 1;
    }
    return active;
  }

  /** A leader or a lock holder matters even while it is silent. */
  #rests(node: number, window: FoldWindow): boolean {
    const segments = this.#listSegments(node, window);
    return segments.length <= 1 && segments.every(({ look }) => look.tone === 'rest');
  }

  /** Servers are alike if they never talk to each other, and have the same states at the same times. */
  #foldAlikeServers(servers: readonly number[], window: FoldWindow): Fold[] {
    const groups: { stem: string; looks: readonly unknown[]; nodes: number[] }[] = [];
    for (const node of servers) {
      const stem = this.#stems[node]!;
      if (this.#cooperatingStems.has(stem)) continue;
      const looks = this.#sampleLooks(node, window);
      const group = groups.find(
        (one) =>
          one.stem === stem &&
          looks.filter((look, at) => look !== one.looks[at]).length <= MAX_DIFFERENT_SAMPLES,
      );
      if (group === undefined) groups.push({ stem, looks, nodes: [node] });
      else group.nodes.push(node);
    }
    return groups
      .filter(({ nodes }) => nodes.length >= MIN_ALIKE_SERVERS)
      .map(({ nodes }) => ({ kind: 'alike', nodes }));
  }

  #sampleLooks(node: number, window: FoldWindow): unknown[] {
    const model = this.#model;
    const segments = this.#listSegments(node, window);
    const [fromUs, toUs] = [model.timeUs(window.firstRow), model.timeUs(window.endRow - 1)];
    let current = 0;
    return Array.from({ length: SAMPLES }, (_, sample) => {
      const timeUs = fromUs + ((toUs - fromUs) * (sample + 0.5)) / SAMPLES;
      while (
        current + 1 < segments.length &&
        model.timeUs(segments[current + 1]!.fromRow) <= timeUs
      )
        current += 1;
      return segments[current]?.look;
    });
  }

  #listSegments(node: number, { firstRow, endRow }: FoldWindow): readonly Segment[] {
    // An empty window still has the state before it.
    const lastRow = Math.max(firstRow, endRow) - 1;
    return this.#segments[node]!.filter(
      ({ fromRow, toRow }) => fromRow <= lastRow && toRow >= firstRow,
    );
  }
}

/** Returns the nodes that never fold: those of the violation, of a fault, and those that crashed. */
function findPinnedNodes(model: RunModel): Set<number> {
  const { head, rows } = model.data;
  const witnesses = [...(head.properties[head.told]?.operations ?? []), head.culprit ?? -1];
  // A fault that hits all nodes alike, such as message loss, singles out none of them.
  const faults = head.faults.filter(
    ({ targets, sides }) => targets.length < head.nodes.length || sides.length > 0,
  );
  const pinned = new Set([
    ...(head.violationNodes ?? []),
    rows.node[head.violationRow] ?? -1,
    ...witnesses.map((index) => model.operation(index)?.node ?? -1),
    ...faults.flatMap(({ targets }) => targets),
  ]);
  for (let row = 0; row < model.count; row += 1)
    if (rows.kind[row] === Kind.CRASH || rows.kind[row] === Kind.PAUSE) pinned.add(rows.node[row]!);
  return pinned;
}

/** Returns the name stems whose nodes send messages to each other, as replicas do. */
function findCooperatingStems(model: RunModel, stems: readonly string[]): Set<string> {
  const { kind, node, peer } = model.data.rows;
  const found = new Set<string>();
  for (let row = 0; row < model.count; row += 1)
    if (kind[row] === Kind.SEND && stems[node[row]!] === stems[peer[row]!])
      found.add(stems[node[row]!]!);
  return found;
}

/** Lists names with consecutive numbers as ranges, such as `c1, c4–c9, store`. */
export function formatNodeRanges(nodes: readonly number[], names: readonly string[]): string {
  const ranges: { first: string; last: string }[] = [];
  for (const node of nodes) {
    const [name, range] = [names[node]!, ranges.at(-1)];
    const successor = range?.last.replace(/\d+$/, (digits) => String(Number(digits) + 1));
    if (range !== undefined && name === successor) range.last = name;
    else ranges.push({ first: name, last: name });
  }
  return ranges.map(({ first, last }) => (first === last ? first : `${first}–${last}`)).join(', ');
}

/** Describes a folded lane, such as `3 idle nodes: n3–n5`. */
export function describeFold({ kind, nodes }: Fold, names: readonly string[]): string {
  const noun = {
    idle: 'idle nodes',
    clients: 'more clients',
    alike: 'servers with the same states',
  };
  return `${nodes.length} ${noun[kind]}: ${formatNodeRanges(nodes, names)}`;
}
