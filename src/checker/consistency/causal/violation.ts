/** The reason why the step `from` of an edge precedes the step `to`. */
type Reason =
  /** Program order: the same process issued `from` earlier. */
  | { readonly by: 'program' }
  /** Reads-from: `to` read the value that `from` wrote. */
  | { readonly by: 'reads' }
  /**
   * `read` returned the write `to`, although the write `from` was in its causal past along `path`.
   */
  | { readonly by: 'past'; readonly read: number; readonly path: readonly Edge[] }
  /** `from` read a value that `to` overwrote. `path` leads from that value's write to `to`. */
  | { readonly by: 'overwrite'; readonly path: readonly Edge[] };

export interface Edge {
  readonly from: number;
  readonly to: number;
  readonly reason: Reason;
}

/** The proof that an execution violates a model, in terms of its steps. */
export type Violation =
  | { readonly kind: 'thin-air'; readonly read: number }
  /**
   * `read` returned the initial value, although `path` puts a write to that key in its causal past.
   */
  | { readonly kind: 'lost-from-past'; readonly read: number; readonly path: readonly Edge[] }
  /** The edges form a cycle, so no order satisfies them. */
  | { readonly kind: 'cycle'; readonly edges: readonly Edge[] };

/** Lists every step that a violation mentions, in ascending order. */
export function listSteps(violation: Violation): number[] {
  const found = new Set<number>();
  const visit = (edges: readonly Edge[]): void => {
    for (const edge of edges) {
      found.add(edge.from);
      found.add(edge.to);
      if (edge.reason.by === 'past') {
        found.add(edge.reason.read);
        visit(edge.reason.path);
      } else if (edge.reason.by === 'overwrite') visit(edge.reason.path);
    }
  };
  if (violation.kind === 'cycle') visit(violation.edges);
  else found.add(violation.read);
  if (violation.kind === 'lost-from-past') visit(violation.path);
  return [...found].sort((a, b) => a - b);
}
