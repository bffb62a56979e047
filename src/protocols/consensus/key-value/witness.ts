import type { NodeId } from '../../../sim/engine/env.ts';
import { INNER_STATE } from '../../../sim/engine/inner-state.ts';
import { fact, factText, type Fact, type Sentence } from '../../../checker/verdict/fact.ts';
import type { OperationRequest, Outcome, WitnessVerdict } from '../../kit/protocol.ts';
import type { ClientRequest } from './messages.ts';
import type { ApplyResult, Command } from './state-machine.ts';
import { Writes } from './writes.ts';
import type { SeenWrite } from './writes.ts';

/** Who passes violations on. */
interface Judge {
  violated(
    invariant: string,
    nodes: readonly NodeId[],
    sentence: Sentence,
    because: readonly Sentence[],
  ): void;
}

/** A client's command in the log. */
interface Entry {
  readonly index: number;
  /** Which leadership made it: with the index it tells the entry from all others. */
  readonly term: number;
  readonly command: unknown;
}

/** An operation of a client, from its invocation to its answer. */
export interface WitnessedOperation {
  readonly operation: OperationRequest;
  /** The highest place in the log that any operation completed before this one began has. */
  readonly floor: number;
  /** The last write of its key to begin among those completed before this operation began. */
  readonly latestWrite: SeenWrite | null;
  readonly write: SeenWrite | null;
  /** Index at which it took effect, 0 while it has not. */
  place: number;
  result: ApplyResult | null;
  /** It took effect more than once: it belongs to no session, and its request was delivered again. */
  repeated: boolean;
  /** The client was told that it has no effect. */
  failed: boolean;
}

/** A key's values, each from the index on that brought it. */
interface Change {
  readonly index: number;
  readonly value: unknown;
}

/** An entry that a leader made of a client's request, until it is applied. */
interface Proposal {
  readonly term: number;
  readonly witnessed: WitnessedOperation;
  /** One of an earlier term at the same index. */
  earlier: Proposal | undefined;
}

/**
 * The white-box witness of linearizability: the log is the order. Every command takes effect at its index, every read
 * right after the earliest index that explains it; what ended before an operation began stands before it. When all
 * answers fit, the history is linearizable, and the log is the proof.
 */
export class Witness {
  readonly #judge: Judge;
  /** False when the configuration promises no fresh reads: what does not fit is then no fault of the servers. */
  readonly #promised: boolean;
  readonly #writes = new Writes();
  readonly #byRequest = new Map<ClientRequest, WitnessedOperation>();
  /** By index: the latest term's first, so that equal states look equal. */
  readonly #proposals: (Proposal | undefined)[] = [];
  readonly #changes = new Map<string, Change[]>();
  #floor = 0;
  #explained = 0;
  /** The first answer that the log does not explain. */
  #misfit: Fact | null = null;
  /** The first answer that no order of the operations explains. */
  #impossible: string | null = null;

  [INNER_STATE](): unknown {
    const answers = [this.#misfit, this.#impossible];
    return [this.#writes, this.#byRequest, this.#proposals, this.#changes, this.#floor, answers];
  }

  constructor(judge: Judge, promised: boolean) {
    this.#judge = judge;
    this.#promised = promised;
  }

  /** A client begins an operation. */
  invoked(operation: OperationRequest): WitnessedOperation {
    return {
      operation,
      floor: this.#floor,
      latestWrite: this.#writes.latest(operation.key ?? ''),
      write: this.#writes.invoked(operation),
      place: 0,
      result: null,
      repeated: false,
      failed: false,
    };
  }

  /** The client asks for the operation with this request, once or several times. */
  requested(witnessed: WitnessedOperation, request: ClientRequest): void {
    this.#byRequest.set(request, witnessed);
  }

  /** A leader made an entry of a client's request. */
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

  /** What the entry was made of; it is asked once. */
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

  /** The reference state machine applied a command; `value` is what its key holds now. */
  applied(entry: Entry, result: ApplyResult, value: unknown): void {
    const { index, term } = entry;
    const command = entry.command as Command;
    this.#remember(command.key, index, value);
    const witnessed = this.#takeProposal(index, term);
    if (witnessed === undefined) return;
    if (witnessed.place > 0) {
      if (command.session === 0) this.#tookEffectAgain(witnessed);
      // Within a session a repeated command is answered from memory: it took effect where it stands first.
      return;
    }
    if (result.status === 'sessionExpired') return;
    witnessed.place = index;
    witnessed.result = result;
    if (index <= witnessed.floor)
      this.#doesNotFit(
        'answers-follow-the-log',
        fact`${describe(witnessed)} took effect at index ${index}, before index ${witnessed.floor} that a client had been answered from when it began.`,
      );
    if (witnessed.failed && result.status === 'ok') this.#failedTookEffect(witnessed);
  }

  /** What no session protects may stand in the log twice (Raft §8): any of the entries may have been answered. */
  #tookEffectAgain(witnessed: WitnessedOperation): void {
    if (witnessed.operation.f === 'read') return;
    witnessed.repeated = true;
    this.#misfit ??= fact`${describe(witnessed)} belongs to no session and took effect more than once`;
  }

  #remember(key: string, index: number, value: unknown): void {
    let changes = this.#changes.get(key);
    if (changes === undefined) this.#changes.set(key, (changes = [{ index: 0, value: null }]));
    if (!same(changes[changes.length - 1]!.value, value)) changes.push({ index, value });
  }

  /** The client was told the outcome of its operation. */
  completed(witnessed: WitnessedOperation, request: ClientRequest | null, outcome: Outcome): void {
    if (request !== null) this.#byRequest.delete(request);
    if (outcome.type === 'info') return;
    const { operation } = witnessed;
    const compared = outcome.type === 'fail' && outcome.error === 'compare';
    if (outcome.type === 'fail' && !compared) this.#failed(witnessed);
    else if (operation.f === 'read') this.#read(witnessed, outcome.value ?? null);
    else this.#changed(witnessed, outcome);
  }

  #failed(witnessed: WitnessedOperation): void {
    // A read that goes through the log may stand there all the same: it changes nothing.
    if (witnessed.operation.f === 'read') return;
    witnessed.failed = true;
    this.#writes.failed(witnessed.write);
    if (witnessed.place > 0 && witnessed.result?.status === 'ok') this.#failedTookEffect(witnessed);
  }

  #failedTookEffect(witnessed: WitnessedOperation): void {
    this.#doesNotFit(
      'failures-have-no-effect',
      fact`A client was told that ${describe(witnessed)} failed, but it took effect at index ${witnessed.place}.`,
    );
  }

  /** A write, an append, a delete or a compare-and-set was answered. */
  #changed(witnessed: WitnessedOperation, outcome: Outcome): void {
    this.#writes.completed(witnessed.write);
    const { place, result } = witnessed;
    const status = outcome.type === 'ok' ? 'ok' : 'compare';
    if (place === 0)
      this.#doesNotFit(
        'answers-follow-the-log',
        fact`A client was answered "${status}" to ${describe(witnessed)}, of which no applied entry is known.`,
      );
    else if (result!.status !== status && !witnessed.repeated)
      this.#doesNotFit(
        'answers-follow-the-log',
        fact`A client was answered "${status}" to ${describe(witnessed)}; at index ${place} the answer is "${result!.status}".`,
      );
    else this.#explain(place);
  }

  #read(witnessed: WitnessedOperation, value: unknown): void {
    const key = witnessed.operation.key ?? '';
    this.#refute(witnessed, key, value);
    const place = this.#placeOf(key, value, witnessed.floor);
    if (place !== null) {
      this.#explain(place);
      return;
    }
    this.#misfit ??= fact`a read of ${key} does not fit into the order of the log`;
    if (!this.#promised) return;
    this.#doesNotFit(
      'answers-follow-the-log',
      fact`A client read ${key} = ${JSON.stringify(value)}, which is not its value at index ${witnessed.floor}, where the log stood when the read began, nor later.`,
    );
  }

  /** What no order at all explains. */
  #refute(witnessed: WitnessedOperation, key: string, value: unknown): void {
    const reason = this.#writes.refutes(key, value, witnessed.latestWrite);
    if (reason === null) return;
    this.#impossible ??= `read ${key} = ${JSON.stringify(value)}: ${reason}`;
    if (this.#writes.isUnknown(key, value))
      this.#doesNotFit(
        'values-were-written',
        fact`A client read ${key} = ${JSON.stringify(value)}: ${reason}.`,
      );
  }

  /** The first index from `floor` on at which the key has the value. */
  #placeOf(key: string, value: unknown, floor: number): number | null {
    const changes = this.#changes.get(key);
    if (changes === undefined) return value === null ? floor : null;
    let at = changes.length - 1;
    while (changes[at]!.index > floor) at -= 1;
    if (same(changes[at]!.value, value)) return floor;
    for (at += 1; at < changes.length; at += 1)
      if (same(changes[at]!.value, value)) return changes[at]!.index;
    return null;
  }

  #explain(place: number): void {
    this.#explained += 1;
    if (place > this.#floor) this.#floor = place;
  }

  #doesNotFit(invariant: string, sentence: Fact): void {
    this.#misfit ??= sentence;
    this.#judge.violated(invariant, [], sentence, []);
  }

  /** What the log says of all the answers so far. */
  verdict(): WitnessVerdict {
    if (this.#impossible !== null) return { verdict: 'refuted', sentence: this.#impossible };
    if (this.#misfit !== null) return { verdict: 'open', sentence: factText(this.#misfit) };
    return {
      verdict: 'proved',
      sentence: `the order of the log explains all ${this.#explained} answers`,
    };
  }
}

function describe({ operation: { f, key, value } }: WitnessedOperation): string {
  return `"${[f, key, value === undefined ? '' : JSON.stringify(value)].join(' ').trim()}"`;
}

function same(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  // Their texts would say no more.
  if (typeof a === 'string' && typeof b === 'string') return false;
  if (Number.isFinite(a) && Number.isFinite(b)) return false;
  return JSON.stringify(a ?? null) === JSON.stringify(b ?? null);
}
