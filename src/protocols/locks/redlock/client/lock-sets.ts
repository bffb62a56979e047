import { joinFacts } from '../../../../util/index.ts';
import { aboutLock } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact } from '../../../../checker/index.ts';
import { createViolation } from '../../../kit/violations.ts';
import type { ReportViolation } from '../../../kit/protocol.ts';
import type { KeyLifetimes } from '../key-lifetimes.ts';

/** Checks on every node that the keys of a multi-resource lock are all present or all absent. */
export class LockSets {
  readonly #copies: KeyLifetimes;
  /**
   * Returns the keys of the attempt with this value, or an empty list if there is no such attempt.
   */
  readonly #keysOf: (value: string) => readonly string[];
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;

  constructor(
    copies: KeyLifetimes,
    keysOf: (value: string) => readonly string[],
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
  ) {
    this.#copies = copies;
    this.#keysOf = keysOf;
    this.#nameOf = nameOf;
    this.#report = report;
  }

  /** Called after a node has executed a command, which may contain the value of an attempt. */
  commandExecuted(node: NodeId, command: readonly string[]): void {
    const value = command.find((argument) => this.#keysOf(argument).length > 0);
    if (value === undefined) return;
    const keys = this.#keysOf(value);
    const present = keys.filter((key) => this.#copies.holdsValue(node, key, value));
    if (present.length === 0 || present.length === keys.length) return;
    const missing = keys.filter((key) => !present.includes(key));
    this.#report(
      createViolation(
        'all-or-nothing',
        [node],
        aboutLock(
          missing[0]!,
          fact`${this.#nameOf(node)} has lock ${joinFacts(present)} but not ${joinFacts(missing)} for an attempt that locks ${joinFacts(keys)} together.`,
        ),
        [
          fact`Locks that are acquired together must be set, extended and released atomically, by one script.`,
          fact`Two clients that each hold part of what the other needs block each other.`,
        ],
      ),
    );
  }
}
