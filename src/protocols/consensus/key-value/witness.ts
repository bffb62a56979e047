import { aboutEntry } from '../../kit/violation-subject.ts';
import { INNER_STATE, type NodeId } from '../../../sim/index.ts';
import { fact, factText, phrase, type Fact, type FactOrText } from '../../../checker/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { OperationRequest, Outcome, WitnessVerdict } from '../../kit/protocol.ts';
import type { ClientRequest } from './messages.ts';
import type { ApplyResult, Command } from './state-machine.ts';
import { WriteTracker, type SeenWrite } from './writes.ts';

/** Receives the violations that the witness finds. */
interface ViolationSink {
  violated(
    invariant: string,
    nodes: readonly NodeId[],
    message: FactOrText,
    because: readonly FactOrText[],
  ): void;
}

/** A client command in the log. */
interface Entry {
  readonly index: number;
  /** Term or ballot that created the entry. Together with the index it identifies the entry. */
  readonly term: number;
  readonly command: unknown;
}

/** A client operation, tracked from its invocation to its response. */
export interface WitnessedOperation {
  readonly operation: OperationRequest;
  /** Highest log index of any operation that completed before this one was invoked. */
  readonly floor: number;
  /**
   * The most recently invoked write to the key that completed before this operation was invoked.
   */
  readonly latestWrite: SeenWrite | null;
  readonly write: SeenWrite | null;
  /** Log index at which the operation took effect, or 0 if it has not. */
  logIndex: number;
  result: ApplyResult | null;
  /**
   * True if the operation has no session and took effect again when its request was redelivered.
   */
  repeated: boolean;
  /** True if the client was informed that the operation had no effect. */
  failed: boolean;
}

/** A value that a key has from log index `index` onward. */
interface Change {
  readonly index: number;
  readonly value: unknown;
}

/** A log entry that a leader created for a client request and that is not applied yet. */
interface Proposal {
  readonly term: number;
  readonly witnessed: WitnessedOperation;
  /** Proposal of an earlier term at the same index. */
  earlier: Proposal | undefined;
}

/**
 * White-box linearizability check that uses the log as the order of operations. A command takes
 * effect at its index, and a read right after the earliest index that explains its result. An
 * operation that completed before another began must come first. If every response fits this order,
 * the log proves that the history is linearizable.
 */
export class Witness {
  readonly #reporter: ViolationSink;
  /**
   * False if the configuration allows stale reads, in which case a stale read is not a violation.
   */
  readonly #requiresFreshReads: boolean;
  readonly #writes = new WriteTracker();
  readonly #byRequest = new Map<ClientRequest, WitnessedOperation>();
  /**
   * Proposals by log index. Each list is sorted by descending term, so that equal states hash
   * equally.
   */
  readonly #proposals: (Proposal | undefined)[] = [];
  readonly #changes = new Map<string, Change[]>();
  /** The log index of each operation. The history checker verifies this order before it searches. */
  readonly #positions = new Map<OperationRequest, number>();
  /** Operations that timed out, by session and sequence number. */
  readonly #timedOut = new Map<string, OperationRequest>();
  #floor = 0;
  #explained = 0;
  /** The first response that the log order does not explain. */
  #firstMismatch: Fact | null = null;
  /** The first response that no order of the operations could explain. */
  #impossible: string | null = null;

  [INNER_STATE](): unknown {
    const findings = [this.#firstMismatch, this.#impossible];
    return [this.#writes, this.#byRequest, this.#proposals, this.#changes, this.#floor, findings];
  }

  constructor(reporter: ViolationSink, requiresFreshReads: boolean) {
    this.#reporter = reporter;
    this.#requiresFreshReads = requiresFreshReads;
  }

  /** Starts tracking an operation that a client has invoked. */
  invoked(operation: OperationRequest): WitnessedOperation {
    return {
      operation,
      floor: this.#floor,
      latestWrite: this.#writes.latest(operation.key ?? ''),
      write: this.#writes.invoked(operation),
      logIndex: 0,
      result: null,
      repeated: false,
      failed: false,
    };
  }

  /** Associates the operation with the request that the client sends, possibly several times. */
  requested(witnessed: WitnessedOperation, request: ClientRequest): void {
    this.#byRequest.set(request, witnessed);
  }

  /** Records that a leader created a log entry for a client request. */
  proposed({ index, term }: Omit<Entry, 'command'>, request: ClientRequest): void {
    const witnessed = this.#byRequest.get(request);
    if (witnessed === undefined) return;
    let later: Proposal | undefined;
    let earlier = this.#proposals[index];
    while (earlier !== undefined && earlier.term > term) {
      later = earlier;
      earlier = earlier.earlier;
    }
    if (earlier?.term === term) earlier = earlier.earlier;
    const proposal: Proposal = { term, witnessed, earlier };
    if (later === undefined) this.#proposals[index] = proposal;
    else later.earlier = proposal;
  }

  /** Removes the proposal of this entry and returns its operation. */
  #takeProposal(index: number, term: number): WitnessedOperation | undefined {
    let later: Proposal | undefined;
    let found = this.#proposals[index];
    while (found !== undefined && found.term !== term) {
      later = found;
      found = found.earlier;
    }
    if (found === undefined) return undefined;
    if (later === undefined) this.#proposals[index] = found.earlier;
    else later.earlier = found.earlier;
    return found.witnessed;
  }

  /** Records that the reference state machine applied a command. `value` is the key's new value. */
  applied(entry: Entry, result: ApplyResult, value: unknown): void {
    const { index, term } = entry;
    const command = entry.command as Command;
    this.#recordValue(command.key, index, value);
    if (this.#timedOut.size > 0 && result.status !== 'sessionExpired')
      this.#locateTimedOut(command, index);
    const witnessed = this.#takeProposal(index, term);
    if (witnessed === undefined) {
      if (command.session === 0 && command.f !== 'read' && command.f !== 'register')
        this.#firstMismatch ??= fact`a command without a session took effect after its operation had ended`;
      return;
    }
    if (witnessed.logIndex > 0) {
      if (command.session === 0) this.#recordDuplicate(witnessed);
      // A session answers a duplicate from its cache, so the command took effect at its first
      // index.
      return;
    }
    if (result.status === 'sessionExpired') return;
    witnessed.logIndex = index;
    witnessed.result = result;
    this.#locate(witnessed.operation, index);
    if (index <= witnessed.floor)
      this.#reportMismatch(
        'answers-follow-the-log',
        aboutEntry(
          index,
          fact`${describe(witnessed)} took effect at index ${index}, but index ${witnessed.floor} had already been acknowledged to a client when it began.`,
        ),
      );
    if (witnessed.failed && result.status === 'ok') this.#reportFailedWriteApplied(witnessed);
  }

  /** A leader may propose a request after its client gave up, so there is no proposal to match. */
  #locateTimedOut(command: Command, index: number): void {
    const operation = this.#timedOut.get(toCommandId(command));
    if (operation !== undefined) this.#locate(operation, index);
  }

  #locate(operation: OperationRequest, index: number): void {
    if (!this.#positions.has(operation)) this.#positions.set(operation, index);
  }

  /**
   * A command without a session may be in the log twice (Raft §8), and the response may come from
   * either entry.
   */
  #recordDuplicate(witnessed: WitnessedOperation): void {
    if (witnessed.operation.f === 'read') return;
    witnessed.repeated = true;
    this.#firstMismatch ??= fact`${describe(witnessed)} has no session and took effect more than once`;
  }

  #recordValue(key: string, index: number, value: unknown): void {
    const changes = getOrCreate(this.#changes, key, () => [{ index: 0, value: null }]);
    if (!same(changes[changes.length - 1]!.value, value)) changes.push({ index, value });
  }

  /** Checks the outcome that the client received. */
  completed(witnessed: WitnessedOperation, request: ClientRequest | null, outcome: Outcome): void {
    if (request !== null) this.#byRequest.delete(request);
    const { operation } = witnessed;
    if (outcome.type === 'info') {
      if (request !== null && request.session !== 0)
        this.#timedOut.set(toCommandId(request), operation);
      return;
    }
    const compared = outcome.type === 'fail' && outcome.error === 'compare';
    if (outcome.type === 'fail' && !compared) this.#failed(witnessed);
    else if (operation.f === 'read') this.#read(witnessed, outcome.value ?? null);
    else this.#changed(witnessed, outcome);
  }

  #failed(witnessed: WitnessedOperation): void {
    // A failed read may still be in the log, which is harmless because it changes nothing.
    if (witnessed.operation.f === 'read') return;
    witnessed.failed = true;
    this.#writes.failed(witnessed.write);
    if (witnessed.logIndex > 0 && witnessed.result?.status === 'ok')
      this.#reportFailedWriteApplied(witnessed);
  }

  #reportFailedWriteApplied(witnessed: WitnessedOperation): void {
    this.#reportMismatch(
      'failures-have-no-effect',
      aboutEntry(
        witnessed.logIndex,
        fact`${describe(witnessed)} was reported to the client as failed, but it took effect at index ${witnessed.logIndex}.`,
      ),
    );
  }

  /** Checks the response to a write, append, delete or compare-and-set. */
  #changed(witnessed: WitnessedOperation, outcome: Outcome): void {
    this.#writes.completed(witnessed.write);
    const { logIndex, result } = witnessed;
    const status = outcome.type === 'ok' ? 'ok' : 'compare';
    if (logIndex === 0)
      this.#reportMismatch(
        'answers-follow-the-log',
        fact`A client received "${phrase(status)}" for ${describe(witnessed)}, but no applied log entry contains that operation.`,
      );
    else if (result!.status !== status && !witnessed.repeated)
      this.#reportMismatch(
        'answers-follow-the-log',
        aboutEntry(
          logIndex,
          fact`A client received "${phrase(status)}" for ${describe(witnessed)}, but its result at index ${logIndex} is "${phrase(result!.status)}".`,
        ),
      );
    else this.#explain(logIndex);
  }

  #read(witnessed: WitnessedOperation, value: unknown): void {
    const key = witnessed.operation.key ?? '';
    this.#refute(witnessed, key, value);
    const logIndex = this.#findIndex(key, value, witnessed.floor);
    if (logIndex !== null) {
      this.#positions.set(witnessed.operation, logIndex);
      this.#explain(logIndex);
      return;
    }
    this.#firstMismatch ??= fact`a read of ${key} does not match the log order`;
    if (!this.#requiresFreshReads) return;
    this.#reportMismatch(
      'answers-follow-the-log',
      aboutEntry(
        witnessed.floor,
        fact`A client read ${key} = ${JSON.stringify(value)}, but the key did not have that value at index ${witnessed.floor} (the last index acknowledged before the read began) or later.`,
      ),
    );
  }

  /** Detects a read that no order of the operations could explain. */
  #refute(witnessed: WitnessedOperation, key: string, value: unknown): void {
    const reason = this.#writes.findContradiction(key, value, witnessed.latestWrite);
    if (reason === null) return;
    this.#impossible ??= `read ${key} = ${JSON.stringify(value)}: ${factText(reason)}`;
    if (this.#writes.isUnknown(key, value))
      this.#reportMismatch(
        'values-were-written',
        fact`A client read ${key} = ${JSON.stringify(value)}: ${reason}.`,
      );
  }

  /** Returns the first index at or after `floor` at which the key has this value, or null. */
  #findIndex(key: string, value: unknown, floor: number): number | null {
    const changes = this.#changes.get(key);
    if (changes === undefined) return value === null ? floor : null;
    let i = changes.length - 1;
    while (changes[i]!.index > floor) i -= 1;
    if (same(changes[i]!.value, value)) return floor;
    for (i += 1; i < changes.length; i += 1)
      if (same(changes[i]!.value, value)) return changes[i]!.index;
    return null;
  }

  #explain(logIndex: number): void {
    this.#explained += 1;
    if (logIndex > this.#floor) this.#floor = logIndex;
  }

  #reportMismatch(invariant: string, message: Fact): void {
    this.#firstMismatch ??= message;
    this.#reporter.violated(invariant, [], message, []);
  }

  /** Returns whether the log order proves or refutes linearizability so far, or leaves it open. */
  verdict(): WitnessVerdict {
    if (this.#impossible !== null) return { verdict: 'refuted', sentence: this.#impossible };
    if (this.#firstMismatch !== null)
      return { verdict: 'open', sentence: factText(this.#firstMismatch) };
    return {
      verdict: 'proved',
      sentence: `the log order explains all ${this.#explained} responses`,
      positions: this.#positions,
    };
  }
}

function toCommandId({ session, sequence }: Pick<Command, 'session' | 'sequence'>): string {
  return `${session} ${sequence}`;
}

function describe({ operation: { f, key, value } }: WitnessedOperation): Fact {
  const rest = ` ${key ?? ''} ${value === undefined ? '' : JSON.stringify(value)}`.trimEnd();
  return fact`"${phrase(f)}${rest}"`;
}

function same(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  // Two unequal strings or finite numbers also differ as JSON, so skip the serialization.
  if (typeof a === 'string' && typeof b === 'string') return false;
  if (Number.isFinite(a) && Number.isFinite(b)) return false;
  return JSON.stringify(a ?? null) === JSON.stringify(b ?? null);
}
