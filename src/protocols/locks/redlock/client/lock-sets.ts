import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact } from '../../../../checker/verdict/fact.ts';
import { broken } from '../../../kit/judge.ts';
import type { ReportViolation } from '../../../kit/protocol.ts';
import type { Copies } from '../copies.ts';

/** Checks on every node that the keys of a multi-resource lock are all present or all absent. */
export class LockSets {
  readonly #copies: Copies;
  /**
   * Returns the keys of the attempt with this value, or an empty list if there is no such attempt.
   */
  readonly #keysOf: (value: string) => readonly string[];
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;

  constructor(
    copies: Copies,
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
  answered(node: NodeId, command: readonly string[]): void {
    const value = command.find((word) => this.#keysOf(word).length > 0);
    if (value === undefined) return;
    const keys = this.#keysOf(value);
    const there = keys.filter((key) => this.#copies.isThere(node, key, value));
    if (there.length === 0 || there.length === keys.length) return;
    const missing = keys.filter((key) => !there.includes(key));
    this.#report(
      broken(
        'all-or-nothing',
        [node],
        fact`${this.#nameOf(node)} has lock ${there.join(' and ')} but not ${missing.join(' and ')} for an attempt that locks ${keys.join(' and ')} together.`,
        [
          fact`Locks that are acquired together must be set, extended and released atomically, by one script.`,
          fact`Two clients that each hold part of what the other needs block each other.`,
        ],
      ),
    );
  }
}
