import type { DiskError, Message, NodeEnv, NodeId, NodeProgram } from '../../sim/engine/env.ts';
import { StableLog, type LogObserver } from './stable-log.ts';

/**
 * A server that lives from a write-ahead log: it acts once its log is read and durable, and after a failed sync it
 * begins again from the disk, as after a crash.
 */
export abstract class LoggedNode<R> implements NodeProgram {
  readonly env: NodeEnv;
  protected readonly log: StableLog<R>;
  /** False while the log is being read: messages and timers are then ignored, as by a server that is still starting. */
  protected ready = false;

  constructor(env: NodeEnv, observer: LogObserver<R> | null) {
    this.env = env;
    this.log = new StableLog(env.disk, 'log', observer);
  }

  onStart(): void {
    this.#restart();
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    if (this.ready) this.receive(from, message, replyTo);
  }

  onTimer(name: string): void {
    if (!this.ready) return;
    this.timeout(...partsOf(name));
  }

  onSynced(token: number, error: DiskError | null): void {
    if (this.log.synced(token, error)) this.#restart();
  }

  /** What stands in a log that does not exist yet, from its first sync on. */
  protected firstRecords(): readonly R[] {
    return [];
  }

  /** Forgets everything volatile and rebuilds the state from the log; sends nothing yet. */
  protected abstract replay(records: readonly R[]): void;
  /** The node is up: take up what was under way. */
  protected abstract resume(): void;
  protected abstract receive(from: NodeId, message: Message, replyTo: number): void;
  /** The timer `purpose:subject` (or `purpose` alone) fired. It may be one of an earlier life. */
  protected abstract timeout(purpose: string, subject: string): void;

  #restart(): void {
    this.ready = false;
    this.log.recover(this.firstRecords(), (records) => {
      this.replay(records);
      this.ready = true;
      this.resume();
    });
  }
}

/** A timer's name `purpose:subject` in its two parts; the subject of `purpose` alone is empty. */
export function partsOf(name: string): readonly [purpose: string, subject: string] {
  const colon = name.indexOf(':');
  return colon < 0 ? [name, ''] : [name.slice(0, colon), name.slice(colon + 1)];
}
