import { inline } from '../../../util/index.ts';
import { formatKey, type History } from '../../../history/index.ts';
import { anomaly, because, fact, type Anomaly, type Fact } from '../../verdict/fact.ts';
import { NO_VALUE, type Memory } from '../causal/memory.ts';
import type { Execution } from '../causal/reads-from.ts';
import type { Edge, Violation } from '../causal/violation.ts';
import { precedes } from '../program-order.ts';
import { formatClient } from '../../explain/operation-text.ts';

/** Explains a violation of a causal or session model as a summary and a chain of reasons. */
export class MemoryExplainer {
  readonly #history: History;
  readonly #memory: Memory;
  readonly #failedWrites: readonly number[];

  constructor(history: History, { memory }: Execution, failedWrites: readonly number[]) {
    this.#history = history;
    this.#memory = memory;
    this.#failedWrites = failedWrites;
  }

  /** Returns the failed write whose value the read returned, if there is one. */
  findFailedWrite(read: number): number | undefined {
    const { columns } = this.#history;
    const index = this.#memory.operation[read]!;
    return this.#failedWrites.find(
      (write) =>
        columns.key[write] === columns.key[index] &&
        columns.input[write] === this.#memory.read[read],
    );
  }

  anomaly(violation: Violation): Anomaly {
    switch (violation.kind) {
      case 'thin-air': {
        const source = this.findFailedWrite(violation.read);
        return source === undefined
          ? anomaly(
              'read of a value that was never written',
              fact`${this.#read(violation.read)}, but no operation wrote that value.`,
            )
          : anomaly(
              'dirty read',
              fact`${this.#read(violation.read)}, which #${source} tried to write, but that write failed.`,
            );
      }
      case 'lost-from-past':
        return this.#stale(violation.path, violation.read, violation.path[0]!.from);
      case 'cycle':
        return this.#cycle(violation.edges);
    }
  }

  reasons(violation: Violation): Fact[] {
    switch (violation.kind) {
      case 'thin-air': {
        const source = this.findFailedWrite(violation.read);
        return source === undefined
          ? [
              because(
                'never written',
                fact`${this.#id(violation.read)} returned ${this.#value(violation.read)}, which is not the initial value and was never written.`,
              ),
            ]
          : [
              because(
                'write failed',
                fact`#${source} failed and must have no effect, but ${this.#id(violation.read)} returned its value.`,
              ),
            ];
      }
      case 'lost-from-past': {
        const lines = this.#path(violation.path);
        const write = violation.path[0]!.from;
        lines.push(
          because(
            'was there',
            fact`So ${this.#id(write)} must be visible to ${this.#id(violation.read)}, but that read returned the initial value ${this.#value(violation.read)}.`,
          ),
        );
        return lines;
      }
      case 'cycle': {
        const lines = this.#path(violation.edges);
        const cycleSteps = [...violation.edges.map((edge) => edge.from), violation.edges[0]!.from];
        lines.push(
          because(
            'circle',
            fact`This is a cycle: ${cycleSteps.map((step) => this.#id(step)).join(' before ')}.`,
          ),
        );
        return lines;
      }
    }
  }

  #cycle(edges: readonly Edge[]): Anomaly {
    const lost = this.#lostUpdate(edges);
    if (lost !== undefined) return lost;
    const pasts = edges.flatMap(({ from, to, reason }) =>
      reason.by === 'past' ? [{ from, to, reason }] : [],
    );
    const overwrites = edges.some((edge) => edge.reason.by === 'overwrite');
    if (pasts.length === 0 && !overwrites) return this.#futureRead(edges);
    if (pasts.length === 1 && !overwrites) {
      const { from, reason } = pasts[0]!;
      return this.#stale(reason.path, reason.read, from);
    }
    const [first, second] = pasts;
    if (
      pasts.length === 2 &&
      !overwrites &&
      first!.from === second!.to &&
      first!.to === second!.from
    ) {
      const { process } = this.#memory;
      const [a, b] = [first!.reason.read, second!.reason.read].sort((x, y) => x - y) as [
        number,
        number,
      ];
      if (precedes(this.#memory, a, b))
        return anomaly(
          'flip-flop',
          fact`${this.#read(a)} when ${this.#written(second!.to)} was already in its causal past, then read ${this.#seen(b)} again (${this.#id(b)}).`,
        );
      if (process[a] !== process[b])
        return anomaly(
          'disagreement',
          fact`${this.#read(a)} and ${this.#read(b)}. Each read had the other value in its causal past, so the clients disagree on the order of the two writes.`,
        );
    }
    const steps = new Set(edges.flatMap((edge) => [edge.from, edge.to]));
    return anomaly(
      'no order fits',
      fact`the ordering constraints on ${[...steps].map((step) => this.#id(step)).join(', ')} form a cycle.`,
    );
  }

  /** Classifies a stale read by the path that puts the missed `write` in its causal past. */
  #stale(path: readonly Edge[], read: number, write: number): Anomaly {
    const by = path.map((edge) => edge.reason.by).join();
    const missed = inline(fact`${this.#id(write)}'s ${this.#written(write)}`);
    if (by === 'program')
      return anomaly(
        'stale own write',
        fact`${this.#read(read)} although the same client had already written ${this.#written(write)} in ${this.#id(write)}.`,
      );
    if (by === 'reads,program')
      return anomaly(
        'non-monotonic read',
        fact`${this.#read(read)} after it had read the newer ${this.#written(write)} in ${this.#id(path[0]!.to)}.`,
      );
    if (by === 'program,reads,program' || by === 'program,reads')
      return anomaly(
        'writes out of order',
        fact`${this.#read(read)} and missed ${missed}, although it had seen ${this.#id(path[0]!.to)}, a later write by the same writer.`,
      );
    if (/past|overwrite/.test(by))
      return anomaly(
        'no view fits',
        fact`${this.#read(read)} although ${missed} must be ordered before that read.`,
      );
    return anomaly(
      'causal reversal',
      fact`${this.#read(read)} although ${missed} is in its causal past.`,
    );
  }

  /** Detects two successful compare-and-sets from the same value, which was written only once. */
  #lostUpdate(edges: readonly Edge[]): Anomaly | undefined {
    const { read, write, key } = this.#memory;
    const swaps = [
      ...new Set(
        edges.flatMap(({ from, to, reason }) => [
          from,
          to,
          ...(reason.by === 'past' ? [reason.read] : []),
        ]),
      ),
    ].filter((step) => read[step] !== NO_VALUE && write[step] !== NO_VALUE);
    const [a, b] = swaps.sort((x, y) => x - y);
    if (swaps.length !== 2 || a === undefined || b === undefined) return undefined;
    if (read[a] !== read[b] || key[a] !== key[b]) return undefined;
    return anomaly(
      'lost update',
      fact`${this.#id(a)} and ${this.#id(b)} both replaced ${this.#seen(a)}, but only one of them can succeed.`,
    );
  }

  #futureRead(edges: readonly Edge[]): Anomaly {
    const reads = edges.filter((edge) => edge.reason.by === 'reads');
    if (reads.length === 1)
      return anomaly(
        'read from the future',
        fact`${this.#read(reads[0]!.to)}, which the same client only wrote later in ${this.#id(reads[0]!.from)}.`,
      );
    return anomaly(
      'circular causality',
      fact`${reads.map((edge) => this.#read(edge.to)).reduce((a, b) => inline(fact`${a}, and ${b}`))}, so each read causally precedes the write that it returned.`,
    );
  }

  #path(edges: readonly Edge[]): Fact[] {
    return edges.flatMap((edge) => this.#edge(edge));
  }

  #edge({ from, to, reason }: Edge): Fact[] {
    const [a, b] = [this.#id(from), this.#id(to)];
    switch (reason.by) {
      case 'program':
        return [
          because(
            reason.by,
            fact`${a} comes before ${b}: ${this.#client(from)} issued them in this order.`,
          ),
        ];
      case 'reads':
        return [
          because(
            reason.by,
            fact`${a} comes before ${b}: ${b} read ${this.#written(from)}, which ${a} wrote.`,
          ),
        ];
      case 'past':
        return [
          ...this.#path(reason.path),
          because(
            reason.by,
            fact`${a} comes before ${b}: ${this.#id(reason.read)} had ${this.#written(from)} from ${a} in its causal past, but returned ${this.#written(to)} from ${b}.`,
          ),
        ];
      case 'overwrite':
        return [
          ...this.#path(reason.path),
          because(
            reason.by,
            fact`${a} comes before ${b}: ${a} still read ${this.#seen(from)}, which ${b} overwrote with ${this.#written(to)}.`,
          ),
        ];
    }
  }

  #id(step: number): string {
    return `#${this.#memory.operation[step]!}`;
  }

  #client(step: number): string {
    return formatClient(this.#history.operation(this.#memory.operation[step]!));
  }

  #key(step: number): string {
    const { key } = this.#history.operation(this.#memory.operation[step]!);
    return key === undefined ? 'the value' : formatKey(key);
  }

  #value(step: number): string {
    return this.#history.values.text(this.#memory.read[step]!);
  }

  #seen(step: number): string {
    return `${this.#key(step)} = ${this.#value(step)}`;
  }

  #read(step: number): Fact {
    return inline(fact`${this.#client(step)} read ${this.#seen(step)} (${this.#id(step)})`);
  }

  #written(step: number): string {
    const { write } = this.#memory;
    if (write[step] === NO_VALUE) throw new Error(`internal error: step ${step} is not a write`);
    return `${this.#key(step)} = ${this.#history.values.text(write[step]!)}`;
  }
}
