import {
  Witness,
  type ApplyResult,
  type ClientRequest,
  type WitnessedOperation,
} from '../../../../src/protocols/consensus/key-value/index.ts';
import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../../src/protocols/consensus/raft/entry.ts';
import { ViolationReporter } from '../../../../src/protocols/consensus/raft/ghost/violation-reporter.ts';
import { matchMessage } from '../../../message.ts';

const DONE: ApplyResult = { status: 'ok', value: null };

/** Drives a witness with scripted client operations and log entries. */
class Harness {
  readonly broken: string[] = [];
  readonly witness: Witness;
  #sequence = 0;

  readonly #session: number;

  constructor(requiresFreshReads = true, session = 1) {
    this.#session = session;
    const reporter = new ViolationReporter(
      ({ invariant }) => this.broken.push(invariant),
      (id) => `n${id + 1}`,
    );
    this.witness = new Witness(reporter, requiresFreshReads);
  }

  invoke(f: string, key: string, value: unknown = null): [WitnessedOperation, ClientRequest] {
    const operation = this.witness.invoked({ f, key, value });
    this.#sequence += 1;
    const sequence = this.#sequence;
    const session = this.#session;
    const request: ClientRequest = { type: 'ClientRequest', session, sequence, f, key, value };
    this.witness.requested(operation, request);
    return [operation, request];
  }

  propose(index: number, request: ClientRequest): Entry {
    const { session, sequence, f, key, value } = request;
    const command = { session, sequence, f, key, value };
    const entry: Entry = { index, term: 1, prevTerm: 1, command, membership: null, timeUs: 0 };
    this.witness.proposed(entry, request);
    return entry;
  }

  /** Proposes and applies an entry for the request at `index`. */
  apply(
    index: number,
    request: ClientRequest,
    result = DONE,
    value: unknown = request.value,
  ): void {
    this.witness.applied(this.propose(index, request), result, value);
  }

  write(index: number, key: string, value: unknown): void {
    const [operation, request] = this.invoke('write', key, value);
    this.apply(index, request);
    this.witness.completed(operation, request, { type: 'ok', value: null });
  }

  read(key: string, value: unknown): void {
    const [operation, request] = this.invoke('read', key);
    this.witness.completed(operation, request, { type: 'ok', value });
  }

  get verdict(): string {
    return this.witness.verdict().verdict;
  }
}

describe('the linearizability witness', () => {
  it('proves a history of writes and the reads that follow them', () => {
    const harness = new Harness();
    harness.read('x', null);
    harness.write(2, 'x', 1);
    harness.read('x', 1);
    harness.write(3, 'x', 2);
    harness.read('x', 2);
    expect(harness.verdict).toBe('proved');
    expect(harness.witness.verdict().sentence).toEqual(matchMessage(5));
    expect(harness.broken).toEqual([]);
  });

  it('allows a read that is concurrent with a write to see either value', () => {
    for (const value of [1, 2]) {
      const harness = new Harness();
      harness.write(2, 'x', 1);
      const [operation, request] = harness.invoke('read', 'x');
      const [write, written] = harness.invoke('write', 'x', 2);
      harness.apply(3, written);
      harness.witness.completed(operation, request, { type: 'ok', value });
      harness.witness.completed(write, written, { type: 'ok', value: null });
      expect(harness.verdict).toBe('proved');
    }
  });

  it('reports two reads that see the new value and then the old one', () => {
    const harness = new Harness();
    harness.write(2, 'x', 1);
    const [, written] = harness.invoke('write', 'x', 2);
    harness.apply(3, written);
    harness.read('x', 2);
    harness.read('x', 1);
    expect(harness.verdict).toBe('open');
    expect(harness.broken).toEqual(['answers-follow-the-log']);
  });

  it('refutes a read of a value that was overwritten before the read began', () => {
    const harness = new Harness();
    harness.write(2, 'x', 1);
    harness.write(3, 'x', 2);
    harness.read('x', 1);
    expect(harness.verdict).toBe('refuted');
  });

  it('refutes a read of a value that was never written', () => {
    const harness = new Harness();
    harness.write(2, 'x', 1);
    harness.read('x', 7);
    expect(harness.verdict).toBe('refuted');
    expect(harness.broken[0]).toBe('values-were-written');
  });

  it('places a retried command at its first index', () => {
    const harness = new Harness();
    const [operation, request] = harness.invoke('write', 'x', 1);
    harness.apply(2, request);
    harness.apply(5, request);
    harness.witness.completed(operation, request, { type: 'ok', value: null });
    harness.read('x', 1);
    expect(harness.verdict).toBe('proved');
  });

  it('leaves the verdict open if a command without a session takes effect twice', () => {
    const harness = new Harness(true, 0);
    const [operation, request] = harness.invoke('cas', 'x', [null, 1]);
    harness.apply(2, request, DONE, 1);
    harness.apply(5, request, { status: 'compare', value: null }, 1);
    harness.witness.completed(operation, request, { type: 'fail', error: 'compare' });
    expect(harness.broken).toEqual([]);
    expect(harness.verdict).toBe('open');
  });

  it('allows an operation with an unknown outcome to take effect later', () => {
    const harness = new Harness();
    const [operation, request] = harness.invoke('write', 'x', 1);
    const entry = harness.propose(2, request);
    harness.witness.completed(operation, request, { type: 'info', error: 'no answer in time' });
    harness.read('x', null);
    harness.witness.applied(entry, DONE, 1);
    harness.read('x', 1);
    expect(harness.verdict).toBe('proved');
  });

  it('reports a failed operation that takes effect, before or after the failure', () => {
    for (const early of [true, false]) {
      const harness = new Harness();
      const [operation, request] = harness.invoke('write', 'x', 1);
      const entry = harness.propose(2, request);
      if (early) harness.witness.applied(entry, DONE, 1);
      harness.witness.completed(operation, request, { type: 'fail', error: 'timed out' });
      if (!early) harness.witness.applied(entry, DONE, 1);
      expect(harness.broken).toEqual(['failures-have-no-effect']);
    }
  });

  it('checks a compare-and-set mismatch against the result at its index', () => {
    const harness = new Harness();
    harness.write(2, 'x', 1);
    const [operation, request] = harness.invoke('cas', 'x', [5, 6]);
    harness.apply(3, request, { status: 'compare', value: null }, 1);
    harness.witness.completed(operation, request, { type: 'fail', error: 'compare' });
    expect(harness.verdict).toBe('proved');
    const [second, secondRequest] = harness.invoke('cas', 'x', [1, 2]);
    harness.apply(4, secondRequest, DONE, 2);
    harness.witness.completed(second, secondRequest, { type: 'fail', error: 'compare' });
    expect(harness.broken).toEqual(['answers-follow-the-log']);
  });

  it('refutes a stale read without a violation if stale reads are allowed', () => {
    const harness = new Harness(false);
    harness.write(2, 'x', 1);
    harness.write(3, 'x', 2);
    harness.read('x', 1);
    expect(harness.broken).toEqual([]);
    expect(harness.verdict).toBe('refuted');
  });
});
