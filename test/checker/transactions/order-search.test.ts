import { expect, test } from 'vitest';
import { createDigraph } from '../../../src/checker/transactions/components.ts';
import { searchOrder, type OrderRules } from '../../../src/checker/transactions/order-search.ts';
import { sortTopologically } from '../../../src/checker/transactions/topological-order.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';

type Rule = readonly [a: number, b: number, c: number, d: number];

/** Wraps an explicit list of constraints, all of which are tested on every call. */
const toOrderRules = (rules: readonly Rule[]): OrderRules => ({
  reportViolations: (rank, _moved, report) => {
    for (const [a, b, c, d] of rules)
      if (rank[a]! > rank[b]! && rank[c]! > rank[d]!) report(a, b, c, d);
    return rules.length;
  },
});

/** Whether some order of the nodes satisfies the edges and the constraints, by brute force. */
function possible(
  nodes: number,
  edges: readonly (readonly [number, number])[],
  rules: readonly Rule[],
): boolean {
  const rank = new Array<number>(nodes).fill(nodes);
  const place = (next: number): boolean => {
    if (next === nodes)
      return rules.every(([a, b, c, d]) => rank[a]! < rank[b]! || rank[c]! < rank[d]!);
    return rank.some((taken, node) => {
      if (taken < nodes || edges.some(([from, to]) => to === node && rank[from] === nodes))
        return false;
      rank[node] = next;
      const found = place(next + 1);
      rank[node] = nodes;
      return found;
    });
  };
  return place(0);
}

test('agrees with brute force', () => {
  const random = new RandomStream('order search', '1');
  const seen = new Map<string, number>();
  for (let round = 0; round < 3_000; round += 1) {
    const nodes = 3 + random.below(4);
    const pair = (): [number, number] => {
      const from = random.below(nodes);
      return [from, (from + 1 + random.below(nodes - 1)) % nodes];
    };
    const ascending = (): [number, number] => pair().sort((a, b) => a - b);
    const edges = Array.from({ length: random.below(4) }, ascending);
    const rules = Array.from({ length: 1 + random.below(16) }, (): Rule => [...pair(), ...pair()]);
    const graph = createDigraph(
      nodes,
      edges.map(([from, to]) => ({ from, to })),
    );
    const rank = sortTopologically(
      graph,
      Float64Array.from({ length: nodes }, () => random.below(9)),
    );
    const result = searchOrder(graph, rank, toOrderRules(rules), 1_000_000);
    expect(result.kind).toBe(possible(nodes, edges, rules) ? 'order' : 'contradiction');
    const kind = result.kind === 'order' && result.decisions === 0 ? 'at once' : result.kind;
    seen.set(kind, (seen.get(kind) ?? 0) + 1);
    if (result.kind !== 'contradiction') continue;
    // The nodes of the refutation must be contradictory without the others.
    const part = new Set(result.nodes);
    const within = rules.filter((rule) => rule.every((node) => part.has(node)));
    expect(
      possible(
        nodes,
        edges.filter((edge) => edge.every((node) => part.has(node))),
        within,
      ),
    ).toBe(false);
  }
  for (const kind of ['at once', 'order', 'contradiction'])
    expect(seen.get(kind) ?? 0, kind).toBeGreaterThan(200);
});

test('stops when the budget runs out', () => {
  const graph = createDigraph(4, []);
  const rules = toOrderRules([[3, 0, 2, 1]]);
  expect(searchOrder(graph, Int32Array.of(0, 1, 2, 3), rules, 0)).toMatchObject({
    kind: 'budget',
    open: 1,
  });
});
