import { fact, type Fact } from '../../../checker/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { NeedlessWaits } from '../../kit/needless-waits.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import type { StoreConfig } from '../config.ts';
import type { RegionMessage } from '../regions/messages.ts';
import { Hints } from './hints.ts';
import type { QuorumMessage } from './messages.ts';
import { isNewer, type Stored } from './stored.ts';

/** A write that a server must send before the current event ends. */
type Duty =
  | { readonly kind: 'write' | 'change'; readonly stored: Stored }
  | { readonly kind: 'repair' | 'hint'; readonly stored: Stored; readonly to: NodeId };

/** Checks that quorums and regions leave nothing to anti-entropy or a heartbeat that they can send earlier. */
export class VersionWaits extends NeedlessWaits<QuorumMessage | RegionMessage> {
  readonly #config: StoreConfig;
  readonly #servers: readonly NodeId[];
  /** The hints that each running server should have. A crashed server has no entry. */
  readonly #hints = new Map<NodeId, Hints>();
  readonly #duties: Duty[] = [];

  constructor(context: MonitorContext<StoreConfig>) {
    super(context);
    this.#config = context.config;
    this.#servers = context.servers;
  }

  started(node: NodeId): void {
    this.#hints.set(node, new Hints(this.#config.hintsKeptUs));
  }

  override interrupted(node: NodeId): void {
    super.interrupted(node);
    this.#hints.delete(node);
  }

  /** Called when a coordinator starts to write to a quorum. */
  coordinates(node: NodeId, stored: Stored): void {
    this.#require(node, { kind: 'write', stored });
  }

  /** Called when a region's own write has become durable. */
  committed(node: NodeId, stored: Stored): void {
    if (this.#config.spread === 'log') this.#require(node, { kind: 'change', stored });
  }

  /** Called for each response to a read, once the read has chosen `newest`. */
  fetched(node: NodeId, replica: NodeId, held: Stored | null, newest: Stored): void {
    if (this.#config.repair !== 'never' && isNewer(newest, held ?? undefined))
      this.#require(node, { kind: 'repair', stored: newest, to: replica });
  }

  /** Called when a server learns that `replica` may have missed a write. */
  missed(node: NodeId, replica: NodeId, stored: Stored, nowUs: number): void {
    this.#hints.get(node)?.add(replica, stored, nowUs);
  }

  /** Called when `replica` has responded to a hint. */
  handedOff(node: NodeId, replica: NodeId, stored: Stored): void {
    this.#hints.get(node)?.delivered(replica, stored);
  }

  /** Called every `retryHints`. */
  hintsDue(node: NodeId, nowUs: number): void {
    for (const [to, stored] of this.#hints.get(node)?.due(nowUs) ?? [])
      this.#require(node, { kind: 'hint', stored, to });
  }

  override endEvent(): void {
    super.endEvent();
    if (this.#duties.length > 0) this.#duties.length = 0;
  }

  protected override expect(): null {
    return null;
  }

  protected override findOpenStep(node: NodeId): Fact | null {
    for (const duty of this.#duties) {
      const omission = this.#findOmission(node, duty);
      if (omission !== null) return omission;
    }
    return null;
  }

  #require(node: NodeId, duty: Duty): void {
    if (!this.isActive || !this.#hints.has(node)) return;
    this.#duties.push(duty);
    this.acted(node);
  }

  #findOmission(node: NodeId, duty: Duty): Fact | null {
    const { stored } = duty;
    const { key } = stored;
    const carries = (sent: QuorumMessage | RegionMessage): boolean =>
      sent.type === 'Changes'
        ? sent.changes.some((change) => change.stored === stored)
        : sent.type === 'Store' && sent.stored === stored;
    const wasSent = (to: NodeId): boolean => this.findSent(to, carries) !== undefined;
    switch (duty.kind) {
      case 'write': {
        // A sloppy quorum may choose other servers, so only their number is fixed.
        const { length } = this.#servers.filter(wasSent);
        const copies = Math.min(this.#config.copies, this.#servers.length);
        return length >= copies
          ? null
          : fact`${this.name(node)} sent a write of ${key} to only ${length} of its ${copies} replicas.`;
      }
      case 'change': {
        const to = this.#servers.find((id) => id !== node && !wasSent(id));
        return to === undefined
          ? null
          : fact`${this.name(node)} has committed a write of ${key}, but did not send it to ${this.name(to)}.`;
      }
      case 'repair':
        return wasSent(duty.to)
          ? null
          : fact`${this.name(node)} has read a stale version of ${key} from ${this.name(duty.to)}, but did not repair it.`;
      case 'hint':
        return wasSent(duty.to)
          ? null
          : fact`${this.name(node)} knows that ${this.name(duty.to)} may have missed a write of ${key}, but did not send it a hint.`;
    }
  }
}
