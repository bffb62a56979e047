import type { NodeId } from '../../../../sim/index.ts';
import { fact, type FactOrText } from '../../../../checker/index.ts';
import { createViolation } from '../../../kit/violations.ts';
import { describeCommand } from '../../key-value/index.ts';
import type { ReportViolation } from '../../../kit/protocol.ts';
import { describeEntry, type Entry } from '../entry.ts';

/**
 * Reports only the first unexcused violation of each invariant, because later ones are usually its
 * consequences.
 */
export class ViolationReporter {
  readonly #report: ReportViolation;
  readonly #nameOf: (id: NodeId) => string;
  readonly #describe: (command: unknown) => FactOrText;
  readonly #reported = new Set<string>();

  /** `describe` formats a command for messages. */
  constructor(
    report: ReportViolation,
    nameOf: (id: NodeId) => string,
    describe: (command: unknown) => FactOrText = describeCommand,
  ) {
    this.#report = report;
    this.#nameOf = nameOf;
    this.#describe = describe;
  }

  /** Formats the content of an entry. */
  text(entry: Entry): FactOrText {
    return describeEntry(entry, this.#describe);
  }

  name(id: NodeId): string;
  name(id: NodeId | null): FactOrText;
  name(id: NodeId | null): FactOrText {
    return id === null ? fact`no server` : this.#nameOf(id);
  }

  names(ids: readonly NodeId[]): FactOrText {
    return ids.length === 0 ? fact`no server` : ids.map(this.#nameOf).join(' ');
  }

  violated(
    invariant: string,
    nodes: readonly NodeId[],
    message: FactOrText,
    reasons: readonly FactOrText[],
  ): void {
    if (this.#reported.has(invariant)) return;
    if (this.#report(createViolation(invariant, nodes, message, reasons)) !== 'excused')
      this.#reported.add(invariant);
  }
}
