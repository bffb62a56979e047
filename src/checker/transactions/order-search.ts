import { ConfigTable } from '../linearizability/search/config-table.ts';
import type { Digraph } from './components.ts';
import { IncrementalOrder, type ClosingPath } from './incremental-order.ts';

/** Reports the constraint that node `a` precedes `b`, or `c` precedes `d`. */
export type ReportRule = (a: number, b: number, c: number, d: number) => void;

/**
 * A set of either-or ordering constraints that is too large to enumerate. They are generated lazily
 * when an order violates them.
 */
export interface OrderRules {
  /**
   * Reports violated constraints that involve the `moved` nodes, or any nodes if that is undefined.
   * `rank` is the current order. Returns the amount of work done.
   */
  readonly reportViolations: (
    rank: Int32Array,
    moved: readonly number[] | undefined,
    report: ReportRule,
  ) => number;
}

export type OrderResult =
  | { readonly kind: 'order'; readonly work: number; readonly decisions: number }
  /** `nodes` are the nodes that the refutation involves. */
  | { readonly kind: 'contradiction'; readonly work: number; readonly nodes: readonly number[] }
  | { readonly kind: 'budget'; readonly work: number; readonly open: number };

/** The work charged for each stored literal, so that the budget also bounds memory. */
const STORED = 16;

/**
 * A disjunction of literals, with the nodes that it involves and the clauses from which it was
 * derived.
 */
interface Clause {
  readonly literals: number[];
  readonly nodes: readonly number[];
  readonly parents: readonly Clause[];
}

const NO_PARENTS: readonly Clause[] = [];

/**
 * Searches for a node order that satisfies the graph and all constraints. It uses conflict-driven
 * clause learning (Marques-Silva and Sakallah 1996), with variables for the order of two nodes and
 * acyclicity as the theory. A variable is created only when the current order violates a
 * constraint, so the cost depends on how much repair the order needs. The result is exact within
 * the budget, which counts visited edges and versions.
 * @param rank A topological order of the graph, used as the first guess.
 */
export function searchOrder(
  graph: Digraph,
  rank: Int32Array,
  rules: OrderRules,
  budget: number,
): OrderResult {
  return new OrderSearch(graph, rank, rules).run(budget);
}

class OrderSearch {
  readonly #order: IncrementalOrder;
  readonly #rules: OrderRules;
  #work = 0;
  #decisions = 0;
  /**
   * The pair of nodes of each variable v. Literal 2v means that the first node precedes the second,
   * and 2v + 1 is its negation.
   */
  readonly #variables = new ConfigTable(2);
  /** A scratch key for lookups in `#variables` and `#known`. */
  readonly #pair = new Int32Array(2);
  /** The assignment of each variable: 0 unassigned, 1 true, -1 false. */
  readonly #value: number[] = [];
  readonly #level: number[] = [];
  readonly #reason: (Clause | undefined)[] = [];
  readonly #marked: boolean[] = [];
  /** For each literal, the clauses that watch it and may become unit when it turns false. */
  readonly #watches: (Clause[] | undefined)[] = [];
  /** The literal pairs of the constraints that are already watched. */
  readonly #known = new ConfigTable(2);
  readonly #trail: number[] = [];
  #propagated = 0;
  /** The literal of each edge that was added to the order. */
  readonly #edgeLiterals: number[] = [];
  /** The trail length and the edge count at the start of each decision level. */
  readonly #levels: { trail: number; edges: number }[] = [];
  /** A stack of violated constraints to process, four nodes each. */
  readonly #pending: number[] = [];

  constructor(graph: Digraph, rank: Int32Array, rules: OrderRules) {
    this.#order = new IncrementalOrder(graph, rank);
    this.#rules = rules;
  }

  run(budget: number): OrderResult {
    const { rank, moved } = this.#order;
    const pending = this.#pending;
    const report: ReportRule = (a, b, c, d) => {
      pending.push(a, b, c, d);
    };
    this.#work += this.#rules.reportViolations(rank, undefined, report);
    for (;;) {
      const work = this.#work + this.#order.work;
      if (pending.length === 0) {
        if (moved.length === 0) return { kind: 'order', work, decisions: this.#decisions };
        const since = moved.splice(0);
        this.#work += since.length + this.#rules.reportViolations(rank, since, report);
        continue;
      }
      if (work > budget) return { kind: 'budget', work, open: pending.length / 4 };
      const d = pending.pop()!;
      const c = pending.pop()!;
      const b = pending.pop()!;
      const a = pending.pop()!;
      if (rank[a]! < rank[b]! || rank[c]! < rank[d]!) continue;
      // Keep the constraint on the stack until the order satisfies it, because backtracking may
      // undo the repair.
      pending.push(a, b, c, d);
      let conflict = this.#repair(a, b, c, d) ?? this.#propagate();
      while (conflict !== undefined) {
        const learnt = this.#learn(conflict);
        if (learnt === undefined)
          return {
            kind: 'contradiction',
            work: this.#work + this.#order.work,
            nodes: this.#collectNodes(conflict),
          };
        conflict = this.#assign(learnt.literals[0]!, learnt) ?? this.#propagate();
      }
    }
  }

  /**
   * Satisfies a violated constraint. It first tries the alternative whose nodes are closer in the
   * current order.
   */
  #repair(a: number, b: number, c: number, d: number): Clause | undefined {
    const one = this.#literal(a, b);
    const other = this.#literal(c, d);
    const rule: Clause = { literals: [one, other], nodes: [a, b, c, d], parents: NO_PARENTS };
    const isOne = this.#valueOf(one);
    const isOther = this.#valueOf(other);
    if (isOne < 0 && isOther < 0) return rule;
    if (this.#known.add(this.#pairOf(one, other), 0) >= 0) this.#watch(rule);
    if (isOne < 0) return this.#assign(other, rule);
    if (isOther < 0) return this.#assign(one, rule);
    const { rank } = this.#order;
    this.#levels.push({ trail: this.#trail.length, edges: this.#order.added });
    this.#decisions += 1;
    return this.#assign(rank[a]! - rank[b]! <= rank[c]! - rank[d]! ? one : other, undefined);
  }

  #literal(before: number, after: number): number {
    const low = Math.min(before, after);
    const pair = this.#pairOf(low, Math.max(before, after));
    let variable = this.#variables.find(pair, 0);
    if (variable < 0) {
      variable = this.#variables.add(pair, 0);
      this.#value.push(0);
      this.#level.push(0);
      this.#reason.push(undefined);
      this.#marked.push(false);
      this.#watches.push(undefined, undefined);
    }
    return 2 * variable + (before === low ? 0 : 1);
  }

  #pairOf(first: number, second: number): Int32Array {
    this.#pair[0] = first;
    this.#pair[1] = second;
    return this.#pair;
  }

  #valueOf(literal: number): number {
    const value = this.#value[literal >> 1]!;
    return (literal & 1) === 0 ? value : -value;
  }

  #watch(clause: Clause): void {
    this.#watchBy(clause.literals[0]!, clause);
    this.#watchBy(clause.literals[1]!, clause);
  }

  /**
   * Creates a one-element array on first use. Most literals have at most one clause, and V8
   * reserves 17 slots when an empty array grows.
   */
  #watchBy(literal: number, clause: Clause): void {
    const watching = this.#watches[literal];
    if (watching === undefined) this.#watches[literal] = [clause];
    else watching.push(clause);
  }

  /** Assigns a literal and adds its edge. Returns a conflict clause if the edge closes a cycle. */
  #assign(literal: number, reason: Clause | undefined): Clause | undefined {
    const variable = literal >> 1;
    const swapped = (literal & 1) === 1;
    this.#value[variable] = swapped ? -1 : 1;
    this.#level[variable] = this.#levels.length;
    this.#reason[variable] = reason;
    this.#trail.push(literal);
    const ends = this.#variables.data;
    const closing = this.#order.add(ends[literal]!, ends[literal ^ 1]!);
    if (closing === undefined) {
      this.#edgeLiterals.push(literal);
      return undefined;
    }
    return this.#cycle(literal, closing);
  }

  /** Builds the conflict clause for a cycle: at least one of its edges must be reversed. */
  #cycle(literal: number, { nodes, added }: ClosingPath): Clause {
    const literals = [literal ^ 1, ...added.map((edge) => this.#edgeLiterals[edge]! ^ 1)];
    return { literals, nodes, parents: NO_PARENTS };
  }

  /** Runs unit propagation. Returns a conflict clause, or undefined. */
  #propagate(): Clause | undefined {
    while (this.#propagated < this.#trail.length) {
      const wrong = this.#trail[this.#propagated]! ^ 1;
      this.#propagated += 1;
      const watching = this.#watches[wrong];
      if (watching === undefined) continue;
      let retained = 0;
      for (let at = 0; at < watching.length; at += 1) {
        const clause = watching[at]!;
        const { literals } = clause;
        this.#work += 1;
        if (literals[0] === wrong) [literals[0], literals[1]] = [literals[1]!, wrong];
        const first = literals[0]!;
        if (this.#valueOf(first) <= 0) {
          const other = literals.findIndex((one, index) => index > 1 && this.#valueOf(one) >= 0);
          if (other > 0) {
            [literals[1], literals[other]] = [literals[other]!, wrong];
            this.#watchBy(literals[1], clause);
            continue;
          }
        }
        watching[retained++] = clause;
        const value = this.#valueOf(first);
        if (value > 0) continue;
        const conflict = value < 0 ? clause : this.#assign(first, clause);
        if (conflict === undefined) continue;
        while ((at += 1) < watching.length) watching[retained++] = watching[at]!;
        watching.length = retained;
        return conflict;
      }
      if (retained < watching.length) watching.length = retained;
    }
    return undefined;
  }

  /**
   * Learns a clause from a conflict (first unique implication point) and backjumps. The asserting
   * literal comes first. Returns undefined if the conflict depends on no decision, which means that
   * no order exists.
   */
  #learn(conflict: Clause): Clause | undefined {
    const top = Math.max(...conflict.literals.map((literal) => this.#level[literal >> 1]!));
    if (top === 0) return undefined;
    this.#backTo(top);
    const parents: Clause[] = [];
    const literals: number[] = [-1];
    const marked: number[] = [];
    let open = 0;
    let clause: Clause | undefined = conflict;
    for (let at = this.#trail.length - 1; ; at -= 1) {
      if (clause !== undefined) {
        parents.push(clause);
        for (const literal of clause.literals) {
          const variable = literal >> 1;
          this.#work += 1;
          if (this.#marked[variable]!) continue;
          this.#marked[variable] = true;
          marked.push(variable);
          const level = this.#level[variable]!;
          if (level === top) open += 1;
          else if (level > 0) literals.push(literal);
          else if (this.#reason[variable] !== undefined) parents.push(this.#reason[variable]);
        }
      }
      while (!this.#marked[this.#trail[at]! >> 1]!) at -= 1;
      open -= 1;
      if (open === 0) {
        literals[0] = this.#trail[at]! ^ 1;
        break;
      }
      clause = this.#reason[this.#trail[at]! >> 1];
    }
    for (const variable of marked) this.#marked[variable] = false;
    let back = 0;
    for (let at = 1; at < literals.length; at += 1) {
      const level = this.#level[literals[at]! >> 1]!;
      if (level <= back) continue;
      back = level;
      [literals[1], literals[at]] = [literals[at]!, literals[1]!];
    }
    this.#backTo(back);
    const learnt = { literals, nodes: [], parents };
    this.#work += STORED * (literals.length + conflict.nodes.length);
    if (literals.length > 1) this.#watch(learnt);
    return learnt;
  }

  /** Undoes all assignments above a decision level. */
  #backTo(level: number): void {
    const next = this.#levels[level];
    if (next === undefined) return;
    for (const literal of this.#trail.splice(next.trail)) this.#value[literal >> 1] = 0;
    this.#propagated = Math.min(this.#propagated, next.trail);
    this.#order.removeTo(next.edges);
    this.#edgeLiterals.length = next.edges;
    this.#levels.length = level;
  }

  /** Collects the nodes of all clauses from which a top-level conflict was derived. */
  #collectNodes(conflict: Clause): number[] {
    const clauses = new Set([conflict]);
    const nodes = new Set<number>();
    for (const clause of clauses) {
      for (const node of clause.nodes) nodes.add(node);
      for (const parent of clause.parents) clauses.add(parent);
      for (const literal of clause.literals) {
        const reason = this.#level[literal >> 1] === 0 ? this.#reason[literal >> 1] : undefined;
        if (reason !== undefined) clauses.add(reason);
      }
    }
    return [...nodes];
  }
}
