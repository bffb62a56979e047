import { type Call, type DataAccess, type NodeId, type Point } from '../../../sim/index.ts';
import { excerpt, shortenIds } from '../../../report/text/excerpt.ts';
import { formatSeconds } from '../../../report/text/format.ts';
import type { FaultSpan } from '../../../report/trace/fault-spans.ts';
import { findFaultOfExit, listFaultsOfCall } from '../call-faults.ts';
import type { IndexedRow, RunRecord } from '../run-record.ts';
import type { Slice } from '../slice.ts';
import { describeEnding, describeExit, isQuery } from '../step-text.ts';
import { describeRequest } from '../../../report/text/request-text.ts';

const MAX_QUOTE_LENGTH = 56;
const MAX_QUERY_LENGTH = 160;

/** The parts from which the sentences of a story are built. */
export class Phrases {
  readonly #run: RunRecord;
  readonly #values: readonly string[];

  constructor({ run, clues }: Slice) {
    this.#run = run;
    this.#values = clues.map(({ value }) => value);
  }

  name(node: NodeId): string {
    return this.#run.nameOf(node);
  }

  time(point: Point): string {
    return formatSeconds(this.#run.toElapsedUs(point));
  }

  text(text: string, maxLength: number = MAX_QUOTE_LENGTH): string {
    return `\`${excerpt(shortenIds(text.trim()).replaceAll('`', "'"), maxLength, this.#values)}\``;
  }

  call(call: Call): string {
    if (call.protocol === 'http') return this.text(call.text);
    return this.text(describeRequest(call), isQuery(call) ? MAX_QUERY_LENGTH : MAX_QUOTE_LENGTH);
  }

  /** Returns the call with its source line, if that is known. */
  callAt(call: Call): string {
    // A call that a library makes on its own only has the last line that led to it.
    const isOwn =
      call.routine === null &&
      call.intake === null &&
      (call.parent !== null || call.protocol === 'http' || isQuery(call));
    const isKnown = call.site !== null && isOwn && !this.#run.isClient(call.from);
    return this.call(call) + (isKnown ? ` (${call.site!.replace(/.*\//, '')})` : '');
  }

  data({ table, key, column }: DataAccess): string {
    if (table === null || key === null) return this.text(table ?? key!);
    return `${this.text(table)} where ${this.text(`${column ?? 'key'} = ${key}`)}`;
  }

  /** Returns ` (fault f1)`, or nothing. */
  fault(span: FaultSpan | undefined): string {
    if (span === undefined) return '';
    const { id } = span.fault;
    return ` (fault ${/\d/.test(id) ? id : `"${id}"`})`;
  }

  /** Names the fault that hit the call, if any did. */
  blame(call: Call): string {
    return this.fault(listFaultsOfCall(this.#run, call)[0]);
  }

  exit(exit: IndexedRow): string {
    const what = `${describeExit(this.#run, exit)} at ${formatSeconds(exit.timeUs)}`;
    return `${this.name(exit.node)} ${what}${this.fault(findFaultOfExit(this.#run, exit))}`;
  }

  /** Returns a sentence about a call that got an error or no response. */
  failure(call: Call): string {
    const action = call.kind === 'connect' ? 'tried to connect' : `sent ${this.callAt(call)}`;
    const sent = `${this.name(call.from)} ${action} to ${this.name(call.to)} at ${this.time(call.sent)}`;
    const blame = this.blame(call);
    if (call.received !== null)
      return `${sent} and got ${this.text(call.response!.text, MAX_QUERY_LENGTH)}${blame}.`;
    if (!call.expectsResponse) return `${sent}, but it never arrived${blame}.`;
    if (call.ended === null) return `${sent} and is still waiting for the response${blame}.`;
    return `${sent}, but ${describeEnding(this.#run, call)}${blame} before ${call.response === null ? 'a' : 'the whole'} response arrived.`;
  }
}
