// Overview: Chain replication. Writes flow from the head to the tail, and `master.ts` removes
// failed servers from the chain.

import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import { applyOperation } from '../../kit/key-value.ts';
import type { StoreConfig } from '../config.ts';
import type { Request, Status } from '../messages.ts';
import type { Entry } from '../primary/entry.ts';
import { leaseUs } from '../primary/failover.ts';
import { PrefixState } from '../primary/prefix-state.ts';
import type { StoreObserver } from '../primary/observer.ts';
import type { StoreRecord } from '../primary/replica.ts';
import { WriteLog } from '../primary/write-log.ts';
import { StoreServer } from '../server.ts';
import type {
  Chain,
  ChainMessage,
  Done,
  HowFar,
  Join,
  Pass,
  Renew,
  Rest,
  SoFar,
} from './messages.ts';

interface Waiter {
  readonly length: number;
  readonly from: NodeId;
  readonly replyTo: number;
  readonly status: Status;
  readonly entry: Entry | null;
}

/**
 * A server in chain replication (van Renesse & Schneider, OSDI 2004). Writes enter at the head and
 * commit when they reach the tail, which serves reads. With `reads: random`, any server serves
 * reads and first queries the tail if it has uncommitted writes (CRAQ: Terrace & Freedman, USENIX
 * 2009).
 */
export class ChainNode extends StoreServer<StoreRecord, ChainMessage> {
  chain: readonly NodeId[] = [];
  number = 0;
  readonly writes = new WriteLog();
  readonly applied = new PrefixState(this.writes);
  /** State after the writes that are known to have reached the tail. */
  readonly done = new PrefixState(this.writes);
  readonly #master: NodeId;
  readonly #observer: StoreObserver | null;
  /** Number of the latest chain in which this server has caught up with its predecessor. */
  #joined = 0;
  /** The server has caught up in chain `number` once `length` writes are durable. */
  #joins = { number: 0, length: 0 };
  #flushed = 0;
  /** Start of the lease from the master: the send time of the last renewal that it confirmed. */
  #leaseStartUs = -Infinity;
  #waiters: Waiter[] = [];

  constructor(env: NodeEnv, config: StoreConfig, master: NodeId, observer: StoreObserver | null) {
    super(env, config);
    this.#master = master;
    this.#observer = observer;
  }

  get role(): string {
    if (!this.chain.includes(this.env.id)) return 'outside';
    if (this.chain[0] === this.env.id) return 'head';
    return this.chain.at(-1) === this.env.id ? 'tail' : 'middle';
  }

  protected override replay(records: readonly StoreRecord[]): void {
    this.chain = [];
    this.number = 0;
    this.#joined = 0;
    this.#waiters = [];
    this.writes.cut(0);
    this.applied.rewind(0);
    this.done.rewind(0);
    for (const record of records)
      if (record.kind === 'write') this.writes.append(record);
      else if (record.kind === 'cut') this.writes.cut(record.length);
    this.#flushed = this.writes.length;
    this.applied.advance(this.writes.length);
    this.#observer?.recovered(this.env.id, this.writes.after(0));
    this.#observer?.shows(this.env.id, 0);
  }

  protected override resume(): void {
    this.#renew();
  }

  protected override timeout(): void {
    this.#renew();
    // Retransmit anything that may have been lost.
    if (this.#isIn() && this.#joined !== this.number) this.#join();
    else this.#pass(this.done.length);
  }

  protected override handlePeerMessage(from: NodeId, message: ChainMessage, replyTo: number): void {
    switch (message.type) {
      case 'Chain':
        this.#onChain(message);
        return;
      case 'Pass':
        this.#onPass(message);
        return;
      case 'Done':
        if (message.number === this.number) this.#commitUpTo(message.length);
        return;
      case 'Join':
        this.#onJoin(from, message);
        return;
      case 'Rest':
        this.#onRest(message);
        return;
      case 'HowFar': {
        const isTail = this.mayServe() && this.chain.at(-1) === this.env.id;
        const length = isTail && message.number === this.number ? this.done.length : -1;
        this.env.reply<SoFar>(from, replyTo, { type: 'SoFar', length });
        return;
      }
      case 'Renew':
      case 'SoFar':
    }
  }

  // Rules that planted bugs override.

  /**
   * A server may serve reads only while its lease is valid, because the master may have replaced
   * it.
   */
  protected mayServe(): boolean {
    if (!this.#isIn() || this.#joined !== this.number) return false;
    return this.env.monotonicUs() < this.#leaseStartUs + leaseUs(this.config);
  }

  /**
   * Returns true if this server knows without querying the tail that all its writes are committed.
   */
  protected isClean(): boolean {
    return this.chain.at(-1) === this.env.id || this.done.length === this.writes.length;
  }

  /**
   * A server that rejoined its former chain after a restart would accept a late `Rest` again, and
   * cut off writes that have committed since.
   */
  protected isCurrentGeneration(life: number): boolean {
    return life === this.generation;
  }

  /** A failed comparison never travels down the chain, so it needs a lease like any other read. */
  protected mayFailComparison(): boolean {
    return this.mayServe();
  }

  // Client requests.

  protected override read(from: NodeId, { key }: Request, replyTo: number): void {
    const tail = this.chain.at(-1) ?? null;
    if (!this.mayServe() || (this.config.reads !== 'random' && tail !== this.env.id))
      this.respond(from, replyTo, 'refused', { ask: tail });
    else if (this.isClean()) this.respond(from, replyTo, 'ok', { value: this.done.get(key) });
    else this.env.spawn(this.#queryTail(tail!, from, key, replyTo));
  }

  *#queryTail(tail: NodeId, from: NodeId, key: string, replyTo: number) {
    const { number } = this;
    const query: HowFar = { type: 'HowFar', number };
    const result = yield* this.env.call<SoFar>(tail, query, this.config.attemptTimeoutUs);
    const length = result.ok ? result.message.length : -1;
    if (length < 0 || number !== this.number || !this.mayServe()) {
      this.respond(from, replyTo, 'refused');
      return;
    }
    this.#commitUpTo(length);
    this.respond(from, replyTo, 'ok', { value: this.done.get(key) });
  }

  protected override write(from: NodeId, { f, key, value }: Request, replyTo: number): void {
    if (this.chain[0] !== this.env.id) {
      this.respond(from, replyTo, 'refused', { ask: this.chain[0] ?? null });
      return;
    }
    const change = applyOperation(f, this.applied.get(key), value);
    if (change === null && !this.mayFailComparison()) {
      this.respond(from, replyTo, 'refused');
      return;
    }
    const entry: Entry | null =
      change === null ? null : { kind: 'write', epoch: this.number, key, value: change.value };
    const status = entry === null ? 'compare' : 'ok';
    if (entry !== null) this.#append([entry]);
    this.#waiters.push({ length: this.writes.length, from, replyTo, status, entry });
    this.#replyToCommitted();
  }

  #replyToCommitted(): void {
    while (this.#waiters.length > 0 && this.#waiters[0]!.length <= this.done.length) {
      const { length, from, replyTo, status, entry } = this.#waiters.shift()!;
      if (entry !== null) this.#observer?.acknowledged(entry, length);
      this.respond(from, replyTo, status);
    }
  }

  // Propagation of writes to the tail and of acknowledgements to the head.

  #isIn(): boolean {
    return this.chain.includes(this.env.id);
  }

  #next(): NodeId | null {
    return this.chain[this.chain.indexOf(this.env.id) + 1] ?? null;
  }

  #pass(after: number): void {
    const next = this.#next();
    if (next === null || !this.#isIn() || after >= this.#flushed) return;
    const entries = this.writes.after(after).slice(0, this.#flushed - after);
    this.env.send<Pass>(next, { type: 'Pass', number: this.number, after, entries });
  }

  #onPass({ number, after, entries }: Pass): void {
    if (number !== this.number || this.#joined !== number || after > this.writes.length) return;
    const known = this.writes.length - after;
    this.#append(entries.slice(known));
    // The predecessor resent committed writes, so it has missed the acknowledgement.
    if (known > 0 && this.done.length > after) this.#ackToPredecessor();
  }

  #append(entries: readonly Entry[]): void {
    for (const entry of entries) {
      this.log.append(entry);
      this.writes.append(entry);
    }
    this.applied.advance(this.writes.length);
    if (entries.length > 0) this.#observer?.has(this.env.id, entries);
    const { length, lineage } = this.writes;
    this.log.force(() => {
      if (this.writes.lineage !== lineage) return;
      const before = this.#flushed;
      this.#flushed = Math.max(before, length);
      if (this.#joins.number === this.number && this.#flushed >= this.#joins.length)
        this.#joined = this.number;
      this.#onDurable(before);
    });
  }

  /** Forwards durable writes to the successor, or commits them if this server is the tail. */
  #onDurable(before: number): void {
    if (!this.#isIn() || this.#joined !== this.number) return;
    if (this.#next() === null) this.#commitUpTo(this.#flushed);
    else this.#pass(before);
  }

  #commitUpTo(length: number): void {
    this.done.advance(Math.min(length, this.writes.length));
    this.#observer?.shows(this.env.id, this.done.length);
    this.#ackToPredecessor();
    this.#replyToCommitted();
  }

  #ackToPredecessor(): void {
    const before = this.chain[this.chain.indexOf(this.env.id) - 1];
    if (before === undefined) return;
    this.env.send<Done>(before, { type: 'Done', number: this.number, length: this.done.length });
  }

  // Leases and reconfiguration by the master.

  #renew(): void {
    this.env.send<Renew>(this.#master, {
      type: 'Renew',
      life: this.generation,
      joined: this.#joined,
      sentUs: this.env.monotonicUs(),
    });
    this.env.setTimer('renew', this.config.heartbeatUs);
  }

  #onChain({ number, members, life, sentUs }: Chain): void {
    if (number < this.number || !this.isCurrentGeneration(life)) return;
    this.#leaseStartUs = Math.max(this.#leaseStartUs, sentUs);
    if (number === this.number) return;
    const wasHead = this.chain[0] === this.env.id;
    const isHead = members[0] === this.env.id;
    this.number = number;
    this.chain = members;
    if (wasHead && !isHead) {
      for (const { from, replyTo } of this.#waiters) this.respond(from, replyTo, 'unknown');
      this.#waiters = [];
    }
    if (isHead) {
      // The head is ready once its no-op is durable. Committing that entry also commits everything
      // that a former tail had.
      this.#joins = { number, length: this.writes.length + 1 };
      this.#observer?.leads(this.env.id, number);
      if (!wasHead) this.env.mark('primary', { epoch: number });
      this.#append([{ kind: 'write', epoch: number, key: null, value: null }]);
    } else if (this.#isIn()) this.#join();
  }

  #join(): void {
    const before = this.chain[this.chain.indexOf(this.env.id) - 1];
    if (before === undefined) return;
    this.env.send<Join>(before, {
      type: 'Join',
      number: this.number,
      length: this.writes.length,
      starts: [...this.writes.starts],
    });
  }

  #onJoin(from: NodeId, { number, length, starts }: Join): void {
    if (number !== this.number || this.#joined !== number || this.#next() !== from) return;
    const common = this.writes.commonWith(starts, length);
    const entries = this.writes.after(common).slice(0, Math.max(0, this.#flushed - common));
    this.env.send<Rest>(from, { type: 'Rest', number, common, entries });
  }

  #onRest({ number, common, entries }: Rest): void {
    if (number !== this.number || this.#joined === number) return;
    const gone = this.writes.cut(common);
    if (gone.length > 0) {
      this.log.append({ kind: 'cut', length: common });
      this.applied.rewind(common);
      this.done.rewind(common);
      this.#flushed = Math.min(this.#flushed, common);
      this.#observer?.lacks(this.env.id, gone);
    }
    this.#joins = { number, length: common + entries.length };
    this.#append(entries);
  }
}
