// Overview: Checks causal consistency of register histories in polynomial time, by looking for the
// bad patterns of Bouajjani et al. (POPL 2017). memory.ts stores a history as a shared memory with
// one "step" per operation, and reads-from.ts matches each read with its write. happens-before.ts
// represents the causal order with vector clocks, and path-finder.ts extracts the proof of a
// violation.

import { HappensBefore, WITHOUT_CLOCKS } from './happens-before.ts';
import { KeyWriters } from './key-writers.ts';
import { NO_VALUE } from './memory.ts';
import { PathFinder, reportCycle } from './path-finder.ts';
import { INITIAL, THIN_AIR, type Execution } from './reads-from.ts';
import type { Edge, Violation } from './violation.ts';

/**
 * The causal order (CO) of an execution: the transitive closure of program order and reads-from.
 * The models follow Bouajjani, Enea, Guerraoui and Hamza, "On verifying causal consistency" (POPL
 * 2017):
 *
 * - CC (weak causal consistency): CO is acyclic, no read is out of thin air, and no read returns a
 *   value that another write in its causal past overwrote.
 * - CCv (causal convergence): CC, and one order of the writes to each key explains all reads. Every
 *   write in a read's causal past precedes the write that it returned, and these edges plus CO are
 *   acyclic.
 * - CM (causal memory): CC, and each process has one order of the writes it saw that explains all
 *   its reads.
 *
 * A successful compare-and-set counts as a read and a write in one step.
 */
export class CausalOrder {
  readonly execution: Execution;
  readonly relation: HappensBefore;
  readonly writers: KeyWriters;
  /**
   * Set if the causal order has a cycle or a read is out of thin air, which violates every causal
   * model.
   */
  readonly broken: Violation | undefined;

  constructor(execution: Execution) {
    this.execution = execution;
    this.relation = new HappensBefore(execution);
    this.writers = new KeyWriters(execution.memory);
    this.broken =
      findThinAirRead(execution) ??
      (this.relation.settle() ? undefined : reportCycle(this.relation));
  }

  /** Returns the first violation of weak causal consistency (CC), or undefined. */
  checkWeakCausal(): Violation | undefined {
    if (this.broken !== undefined) return this.broken;
    const { memory, from } = this.execution;
    for (let read = 0; read < memory.steps; read += 1) {
      if (memory.read[read] === NO_VALUE) continue;
      const writer = from[read]!;
      const write = this.relation.findOverwrite(read, this.writers);
      if (write === undefined) continue;
      if (writer === INITIAL) return this.#reportLostWrite(read, write);
      const finder = new PathFinder(this.relation);
      const past = this.#createPastEdge(finder, write, writer, read);
      return { kind: 'cycle', edges: [past, ...finder.path(writer, write)!] };
    }
    return undefined;
  }

  /**
   * Returns the first violation of causal convergence (CCv), or undefined. The execution must
   * satisfy CC.
   */
  checkConvergence(): Violation | undefined {
    const convergent = new HappensBefore(this.execution, WITHOUT_CLOCKS);
    this.execution.from.forEach((writer, read) => {
      if (writer < 0) return;
      for (const write of this.relation.listCompetingWrites(read, this.writers))
        convergent.derive({ from: write, to: writer, read, rule: 'write-before-writer' });
    });
    if (convergent.derived.length === 0 || convergent.settle()) return undefined;
    // CCv derives all its edges in one round, so each is justified by a path in the causal order
    // alone.
    const causal = new PathFinder(this.relation);
    const edges = new PathFinder(convergent).findShortCycle(convergent.findStepOnCycle(), (edge) =>
      causal.path(edge.from, edge.read)!,
    );
    return { kind: 'cycle', edges };
  }

  #createPastEdge(finder: PathFinder, from: number, to: number, read: number): Edge {
    return { from, to, reason: { by: 'past', read, path: finder.path(from, read)! } };
  }

  #reportLostWrite(read: number, write: number): Violation {
    return { kind: 'lost-from-past', read, path: new PathFinder(this.relation).path(write, read)! };
  }
}

/** Finds the first read of a value that was never written. */
export function findThinAirRead(execution: Execution): Violation | undefined {
  const read = execution.from.indexOf(THIN_AIR);
  return read < 0 ? undefined : { kind: 'thin-air', read };
}
