import { shrink } from '../../explain/shrink.ts';
import { anomaly, because, fact, factText, type Anomaly, type Fact } from '../../verdict/fact.ts';
import { precedesInSession } from '../client-order.ts';
import { CausalGraph } from './causal-graph.ts';
import type { CausalEdge, CausalRule, CausalViolation, Constraint } from './causal-pass.ts';
import {
  isAmbiguous,
  restrict,
  type Observation,
  type ObservedHistory,
  type Proof,
} from './observations.ts';
import { searchSources, type SearchResult } from './source-search.ts';

type Refutation = Exclude<SearchResult, { kind: 'consistent' | 'undecided' }>;

/** The work for shrinking one counterexample. Verdicts do not depend on it. */
const SHRINK_WORK = 3_000_000;

/** Reduces a violation to operations of which none can be left out, and explains it. */
export function findMinimalProof(
  { observations, describeWrite }: ObservedHistory,
  rule: CausalRule,
  refutation: Refutation,
): Proof & { readonly minimal: boolean } {
  let smallest = { observations, refutation };
  const prove = (): Proof =>
    new ProofWriter(smallest.observations, describeWrite).write(smallest.refutation);
  const budget = { work: SHRINK_WORK };
  const violates = (operations: ReadonlySet<number>): boolean => {
    const subset = restrict(smallest.observations, operations);
    const result = searchSources(subset, rule, budget);
    if (result.kind === 'consistent' || result.kind === 'undecided') return false;
    smallest = { observations: subset, refutation: result };
    return true;
  };
  const { operations } = prove();
  violates(new Set(operations));
  shrink(operations, violates, () => budget.work > 0);
  return { ...prove(), minimal: budget.work > 0 };
}

class ProofWriter {
  readonly #observations: readonly Observation[];
  readonly #describeWrite: ObservedHistory['describeWrite'];
  readonly #graph: CausalGraph;
  readonly #named = new Set<number>();

  constructor(
    observations: readonly Observation[],
    describeWrite: ObservedHistory['describeWrite'],
  ) {
    this.#observations = observations;
    this.#describeWrite = describeWrite;
    this.#graph = new CausalGraph(observations);
  }

  write(refutation: Refutation): Proof {
    const [summary, reasons] =
      refutation.kind === 'refuted' ? this.#explainCases() : this.#explain(refutation);
    const distinct = new Map(reasons.map((reason) => [factText(reason), reason]));
    const operations = [...this.#named].sort((a, b) => a - b);
    return { operations, anomaly: summary, reasons: [...distinct.values()] };
  }

  #explainCases(): [Anomaly, Fact[]] {
    for (const { operation } of this.#observations) this.#named.add(operation);
    return [
      anomaly('no view fits', fact`no causal order explains these ${this.#named.size} operations.`),
      [
        because(
          'all tried',
          fact`Several writes could explain some results, and every choice among them was tried.`,
        ),
      ],
    ];
  }

  #explain(violation: CausalViolation): [Anomaly, Fact[]] {
    if (violation.kind === 'missed') {
      const { reader, writer, key } = violation;
      const conclusion = fact`So ${this.#name(reader)} must see ${this.#write(writer, key)}, but its result does not reflect it.`;
      return [
        this.#summarizeMiss(reader, writer, key),
        [
          ...this.#explainPath(this.#graph.findPath(writer, reader)),
          because('was there', conclusion),
        ],
      ];
    }
    const steps = this.#joinClientSteps(violation.steps);
    const names = [...steps, steps[0]!].map(({ from }) => this.#name(from));
    const conclusion = because('circle', fact`This is a cycle: ${names.join(' before ')}.`);
    return [
      this.#summarizeCycle(steps),
      [...steps.flatMap((step) => this.#explainStep(step)), conclusion],
    ];
  }

  #summarizeMiss(reader: number, writer: number, key: number): Anomaly {
    const missed = fact`${this.#name(reader)} missed ${this.#write(writer, key)}`;
    if (this.#isClientOrder(writer, reader))
      return anomaly('stale own write', fact`${missed}, which the same client had made earlier.`);
    const seen = this.#findReadKey(writer, reader);
    if (seen === key)
      return anomaly('non-repeatable read', fact`${missed} in one read, and saw it in another.`);
    return seen === undefined
      ? anomaly('causal reversal', fact`${missed}, which is in its causal past.`)
      : anomaly('fractured read', fact`${missed}, although it saw ${this.#write(writer, seen)}.`);
  }

  #summarizeCycle(steps: readonly (Constraint | CausalEdge)[]): Anomaly {
    const names = steps.map(({ from }) => this.#name(from));
    const [first, ...others] = steps.filter((step) => step.cause !== 'causal');
    if (first === undefined)
      return anomaly('circular causality', fact`each of ${names} is in its own causal past.`);
    if (others.length > 0 || first.cause === 'unseen')
      return anomaly('no order fits', fact`no single order of ${names} explains what was read.`);
    const { cause, reader, from, to, key } = first;
    if (cause === 'overwritten') return this.#summarizeMiss(reader, from, key);
    return anomaly(
      'writes out of order',
      fact`${this.#name(reader)} saw ${this.#write(from, key)} before ${this.#write(to, key)}, against their causal order.`,
    );
  }

  #explainStep(step: Constraint | CausalEdge): Fact[] {
    const { from, to } = step;
    const state = (kind: string, reason: Fact): Fact =>
      because(kind, fact`${this.#name(from)} comes before ${this.#name(to)}: ${reason}.`);
    if (step.cause === 'causal')
      return this.#isClientOrder(from, to)
        ? [state('program', fact`the same client issued them in this order`)]
        : [
            state(
              'reads',
              fact`${this.#name(to)} saw ${this.#write(from, this.#findReadKey(from, to)!)}`,
            ),
          ];
    const [reader, later] = [this.#name(step.reader), this.#write(to, step.key)];
    if (step.cause === 'unseen') return [state('unseen', fact`${reader} did not see ${later}`)];
    const earlier = this.#write(from, step.key);
    if (step.cause === 'listed')
      return [state('listed', fact`${reader} saw ${earlier} before ${later}`)];
    return [
      ...this.#explainPath(this.#graph.findPath(from, step.reader)),
      state(
        'past',
        fact`${reader} had ${earlier} in its causal past, but its result comes from ${later}`,
      ),
    ];
  }

  #explainPath(path: readonly number[]): Fact[] {
    const edges = path
      .slice(1)
      .map((to, at): CausalEdge => ({ cause: 'causal', from: path[at]!, to }));
    return this.#joinClientSteps(edges).flatMap((edge) => this.#explainStep(edge));
  }

  /** Client order is transitive, so the operations between two of one client can be left out. */
  #joinClientSteps(steps: readonly (Constraint | CausalEdge)[]): (Constraint | CausalEdge)[] {
    const joined: (Constraint | CausalEdge)[] = [];
    for (const step of steps) {
      const last = joined.at(-1);
      if (
        last?.cause === 'causal' &&
        step.cause === 'causal' &&
        this.#isClientOrder(last.from, step.to)
      )
        joined[joined.length - 1] = { ...last, to: step.to };
      else joined.push(step);
    }
    return joined;
  }

  #isClientOrder(from: number, to: number): boolean {
    return precedesInSession(this.#observations[from]!, this.#observations[to]!);
  }

  #findReadKey(writer: number, reader: number): number | undefined {
    const { reads } = this.#observations[reader]!;
    return reads.find((read) => !isAmbiguous(read) && read.writers.includes(writer))?.key;
  }

  #write(id: number, key: number): string {
    return `${this.#describeWrite(this.#observations[id]!.operation, key)} by ${this.#name(id)}`;
  }

  /** Returns the label of an operation, and makes it part of the proof. */
  #name(id: number): string {
    const { operation } = this.#observations[id]!;
    this.#named.add(operation);
    return `#${operation}`;
  }
}
