import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import type { MessagingConfig } from './config.ts';
import type { Ledger } from './ledger.ts';
import type { MessagingMessage, SendHalfReply, Transfer, Verdict } from './messages.ts';
import type { Content } from './records.ts';

export interface Running {
  readonly transfer: Transfer;
  readonly callers: { readonly from: NodeId; readonly replyTo: number }[];
  /**
   * Identifies this attempt. A client's retry starts a new one, which ignores responses to earlier
   * ones.
   */
  readonly run: string;
  sends: number;
  /** The id of the stored half message, or null before the broker has confirmed one. */
  half: string | null;
  /** Allocated when the local transaction begins. */
  outboxId: number;
  /** True once the local transaction has been sent to the database. */
  committing: boolean;
}

/**
 * The process of A that hosts a {@link TransactionFlow}. It provides timers, the broker and the
 * database.
 */
export interface FlowHost extends Ledger {
  readonly env: NodeEnv;
  readonly config: MessagingConfig;
  /** The node of A's database, which owns the accounts. */
  readonly service: NodeId;
  toBroker(message: MessagingMessage): void;
}

/**
 * Runs transactions with half messages in one process of A. In outbox mode it runs only the local
 * transaction.
 */
export class TransactionFlow {
  protected readonly host: FlowHost;
  protected readonly running = new Map<string, Running>();
  #runs = 0;

  constructor(host: FlowHost) {
    this.host = host;
  }

  transfer(from: NodeId, transfer: Transfer, replyTo: number): void {
    const { env } = this.host;
    const caller = { from, replyTo };
    const { key } = transfer;
    const existing = this.running.get(key);
    if (existing !== undefined) {
      existing.callers.push(caller);
      return;
    }
    this.#runs += 1;
    const run = `${env.incarnation}-${this.#runs}`;
    const running: Running = {
      transfer,
      callers: [caller],
      run,
      sends: 0,
      half: null,
      outboxId: 0,
      committing: false,
    };
    if (this.host.known(key) !== undefined) {
      this.readOutcome(key, (committed) => {
        this.#respond(running, committed ? '' : BARRED);
      });
      return;
    }
    this.running.set(key, running);
    this.start(running);
  }

  /** Waits until the outcome is durable, because a check may have only just written the barrier. */
  protected readOutcome(key: string, then: (committed: boolean) => void): void {
    this.host.bar(key, then);
  }

  /** Handles the timer `purpose:key`. Returns false if it is not one of this flow's timers. */
  timeout(purpose: string, key: string): boolean {
    const running = this.running.get(key);
    if (purpose === 'half' && running?.half === null) this.sendHalf(running);
    else if (purpose === 'local' && running !== undefined) this.localTransaction(running);
    return purpose === 'half' || purpose === 'local';
  }

  /** Step 1: the broker must store the half message before the local transaction starts. */
  protected start(running: Running): void {
    if (this.host.config.mode === 'half') this.sendHalf(running);
    else this.beginLocal(running);
  }

  protected sendHalf(running: Running): void {
    const { env, config } = this.host;
    if (running.sends > config.sendRetries) {
      this.reject(running, 'no response from the broker');
      return;
    }
    running.sends += 1;
    const content = this.contentOf(running);
    this.host.toBroker({ type: 'SendHalf', run: running.run, content });
    env.setTimer(`half:${running.transfer.key}`, config.sendTimeoutUs);
  }

  /** Returns the payload. All half messages of one transaction have the same key. */
  protected contentOf({ transfer: { key, debit, credit } }: Running): Content {
    return { key, credit, producer: this.host.service, shardKey: debit[0]?.account ?? key };
  }

  /** Returns the key of the local transaction that a half message belongs to. */
  protected transactionOf(key: string): string {
    return key;
  }

  halfStored({ key, run, half, status }: SendHalfReply): void {
    const running = this.running.get(this.transactionOf(key));
    if (running === undefined || running.run !== run || running.half !== null) return;
    running.half = half;
    if (status === 'stored') this.beginLocal(running);
    else this.withoutReplica(running);
  }

  /**
   * On `SLAVE_NOT_AVAILABLE` or `FLUSH_SLAVE_TIMEOUT`, RocketMQ's producer rolls back without
   * running the local transaction.
   */
  protected withoutReplica(running: Running): void {
    this.reject(running, 'the broker has no replica');
  }

  protected beginLocal(running: Running): void {
    const { env, config } = this.host;
    const { key } = running.transfer;
    running.outboxId = this.host.nextOutboxId();
    env.mark('local', { key });
    const shortestUs = config.localTxUs[0];
    const longestUs = config.localTxUs[1];
    const lengthUs =
      shortestUs === longestUs ? shortestUs : env.random('local').between(shortestUs, longestUs);
    env.setTimer(`local:${key}`, lengthUs);
  }

  /** Step 2: run the local transaction. Step 3: send its outcome to the broker. */
  protected localTransaction(running: Running): void {
    const { key } = running.transfer;
    running.committing = true;
    this.host.debit(running.transfer, running.outboxId, (state) => {
      if (state === 'debited') {
        this.host.env.mark('committed', { key });
        this.ended(running, true, '');
      } else this.reject(running, state === 'barred' ? BARRED : 'insufficient funds');
    });
  }

  /**
   * Makes a rejection durable, because a duplicate of the request may arrive later or at another
   * process of A.
   */
  protected reject(running: Running, reason: string): void {
    this.host.bar(running.transfer.key, (committed) => {
      this.ended(running, committed, committed ? '' : reason);
    });
  }

  protected ended(running: Running, committed: boolean, rejection: string): void {
    this.endTx(running.transfer.key, running.half, committed ? 'commit' : 'rollback');
    this.running.delete(running.transfer.key);
    this.#respond(running, rejection);
  }

  protected endTx(key: string, half: string | null, verdict: Verdict): void {
    if (half !== null) this.host.toBroker({ type: 'EndTx', key, half, verdict });
  }

  /**
   * Step 4: responds to a check. A transaction that is running here is `unknown`; otherwise the
   * database decides.
   */
  check(messageKey: string, half: string): void {
    const key = this.transactionOf(messageKey);
    const running = this.running.get(key);
    if (running !== undefined && (running.committing || running.half !== null))
      this.endTx(key, half, 'unknown');
    else this.resolve(key, half);
  }

  /**
   * Writes a barrier before reporting a rollback, so that a late local transaction cannot commit.
   */
  protected resolve(key: string, half: string): void {
    this.host.bar(key, (committed) => {
      this.endTx(key, half, committed ? 'commit' : 'rollback');
    });
  }

  /** Step 5b: A reverses the transfer. */
  reverse(key: string): void {
    this.host.reverseDebit(key, () => {
      this.host.toBroker({ type: 'Reversed', key });
    });
  }

  #respond({ callers }: Running, reason: string): void {
    while (callers.length > 0) {
      const { from, replyTo } = callers.shift()!;
      this.host.env.reply(from, replyTo, { type: 'TransferReply', ok: reason === '', reason });
    }
  }
}

const BARRED = 'already rolled back';
