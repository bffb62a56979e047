import { withOrder, mergeAuxiliaryEdges } from './cycles.ts';
import type { Dependencies, Dependency } from './dependency.ts';
import { buildEventGraph } from './event-graph.ts';

/**
 * An edge between two events. The edge from a transaction's start to its commit has no dependency.
 */
interface EventEdge {
  readonly from: number;
  readonly to: number;
  readonly dependency: Dependency | undefined;
}

/**
 * Finds a cycle by unit propagation over the unknown version orders of a few transactions. If one
 * of two alternatives would close a cycle, the other is forced, until a forced edge closes one too.
 * Each forced edge carries its justification. Returns undefined if the proof needs case analysis.
 */
export function findForcedCycle(
  dependencies: Dependencies,
  order: 'process' | 'realtime' | undefined,
  snapshots: boolean,
): Dependency[] | undefined {
  const known = order === undefined ? dependencies : withOrder(dependencies, order);
  const { length } = known.transactions;
  const { graph, nodes } = buildEventGraph(known, undefined, snapshots);
  const edges: EventEdge[] = Array.from(graph.from, (from, at) => ({
    from,
    to: graph.to[at]!,
    dependency: known.edges[at],
  }));
  const event = (dependency: Dependency): EventEdge =>
    dependency.type === 'rw'
      ? { from: nodes.start(dependency.from), to: nodes.commit(dependency.to), dependency }
      : { from: nodes.commit(dependency.from), to: nodes.start(dependency.to), dependency };
  const choices = listChoices(dependencies, snapshots).map(
    ([a, b]) => [event(a), event(b)] as const,
  );
  for (let changed = true; changed;) {
    changed = false;
    for (const choice of choices) {
      if (choice.some(({ from, to }) => findPath(edges, from, to) !== undefined)) continue;
      for (const [impossible, left] of [choice, [choice[1], choice[0]] as const]) {
        const because = findPath(edges, impossible.to, impossible.from);
        if (because === undefined) continue;
        const forced = { ...left.dependency!, because: mergeAuxiliaryEdges(because, length) };
        const back = findPath(edges, left.to, left.from);
        if (back !== undefined) return mergeAuxiliaryEdges([forced, ...back], length);
        edges.push({ ...left, dependency: forced });
        changed = true;
        break;
      }
    }
  }
  return undefined;
}

/** Lists the pairs of alternative edges of which at least one must hold. See `VersionRules`. */
function listChoices(
  { open }: Dependencies,
  snapshots: boolean,
): (readonly [Dependency, Dependency])[] {
  const choices: (readonly [Dependency, Dependency])[] = [];
  for (const { key, writers, values, readers, read } of open) {
    const ww = (a: number, b: number): Dependency => ({
      from: writers[a]!,
      to: writers[b]!,
      type: 'ww',
      key,
      earlier: values[a]!,
      later: values[b]!,
    });
    for (const [index, from] of readers.entries()) {
      const source = read[index]!;
      for (const [other, to] of writers.entries())
        if (other !== source && to !== from)
          // The ww alternative is refuted first, because a forced rw edge is easier to understand.
          choices.push([
            ww(other, source),
            { from, to, type: 'rw', key, earlier: values[source]!, later: values[other]! },
          ]);
    }
    if (!snapshots) continue;
    for (const a of writers.keys())
      for (let b = a + 1; b < writers.length; b += 1) choices.push([ww(a, b), ww(b, a)]);
  }
  return choices;
}

/** Returns the dependencies along a shortest path, or undefined if there is no path. */
function findPath(edges: readonly EventEdge[], from: number, to: number): Dependency[] | undefined {
  const arrival = new Map<number, EventEdge>();
  const queue = [from];
  for (const node of queue) {
    if (arrival.has(to)) break;
    for (const edge of edges) {
      if (edge.from !== node || arrival.has(edge.to)) continue;
      arrival.set(edge.to, edge);
      queue.push(edge.to);
    }
  }
  if (!arrival.has(to)) return undefined;
  const found: Dependency[] = [];
  for (let node = to; node !== from;) {
    const edge = arrival.get(node)!;
    if (edge.dependency !== undefined) found.push(edge.dependency);
    node = edge.from;
  }
  return found.reverse();
}
