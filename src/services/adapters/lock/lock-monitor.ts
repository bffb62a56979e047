import { loadLocks } from '../../../protocols/catalogue.ts';
import type {
  InvariantDefinition,
  InvariantViolation,
  LockChecker,
  MonitorContext,
  SkippedCheck,
} from '../../../protocols/index.ts';
import type { NodeId } from '../../../sim/index.ts';
import { Leases } from '../../servers/index.ts';
import { GRANT_INVARIANT, GrantCheck } from './grant-check.ts';
import type { Hold } from './hold.ts';
import { RENEWAL_INVARIANT, RenewalCheck } from './renewal-check.ts';

const BELIEF = 'mutual-exclusion-belief';
const TOKENS = 'token-monotone';

/** The other invariants of locks need the exact end of a grant, or test the resource. */
export const listLockInvariants = (): InvariantDefinition[] => [
  ...loadLocks().lockInvariants.filter(({ name }) =>
    [BELIEF, 'mutual-exclusion-effect', 'no-lost-update', TOKENS].includes(name),
  ),
  GRANT_INVARIANT,
  RENEWAL_INVARIANT,
];

/** A hold with only a token relies on fencing, and does not claim to be the only one. */
const claimsExclusion = ({ hasIsHeld, token }: Hold): boolean => hasIsHeld || token === null;

/**
 * Feeds the holds of an adapter to the lock checker. A belief is known only when its client runs,
 * so a hold ends when the next one begins, unless its client claims the lock again afterwards.
 */
export class LockMonitor {
  readonly checker: LockChecker;
  readonly leases: Leases;
  readonly renewal: RenewalCheck;
  /** Whether a lock passed on from a holder that had lost it or crashed. */
  hasTakeover = false;
  /** The length of the fault phase, or 0 unless all servers were healed. */
  healUs = 0;
  readonly nowUs: () => number;
  readonly #context: MonitorContext;
  readonly #grants: GrantCheck;
  /** The holds at work, each with the overlap that counts if its client claims the lock again. */
  readonly #working = new Map<Hold, InvariantViolation | null>();
  /** The latest hold of each key. */
  readonly #latest = new Map<string, Hold>();
  /** The holds whose client has not finished its work. */
  readonly #unfinished = new Set<Hold>();
  readonly #successors = new Map<Hold, Hold>();
  /** Each entry is `token key`. */
  readonly #issued = new Set<string>();
  #hasClaim = false;

  constructor(context: MonitorContext, timeoutUs: number, renews: boolean | undefined) {
    const { nowUs, nameOf, report } = context;
    this.nowUs = nowUs;
    this.#context = context;
    this.leases = new Leases(nowUs);
    this.#grants = new GrantCheck(context, this.leases, timeoutUs);
    this.renewal = new RenewalCheck(context, this.leases, timeoutUs, renews);
    this.checker = new (loadLocks().LockChecker)(nowUs, nameOf, report, true, () => null);
  }

  /** @param tokenAtRequest The highest token of the key when the client asked for the lock. */
  onAcquire(hold: Hold, tokenAtRequest: number): void {
    const { key, token } = hold;
    for (const [other, overlap] of this.#working)
      if (other.key === key && overlap === null)
        this.#working.set(other, this.#grants.findViolation(other, hold));
    this.#working.set(hold, null);
    const previous = this.#latest.get(key);
    if (previous !== undefined && this.#unfinished.delete(previous)) {
      this.hasTakeover = true;
      this.#successors.set(previous, hold);
      this.checker.beliefEnded(previous.id);
    }
    this.#latest.set(key, hold);
    this.#unfinished.add(hold);
    this.#hasClaim ||= claimsExclusion(hold);
    // A grant may expire on its way to the client, and arrive after one with a higher token.
    const mayBeLate =
      !claimsExclusion(hold) && token! > tokenAtRequest && !this.#issued.has(`${token} ${key}`);
    if (token !== null) this.#issued.add(`${token} ${key}`);
    this.checker.granted(hold, !mayBeLate);
  }

  /** Call this each time that a holder finds no reason to stop. */
  onBelief(hold: Hold): void {
    const successor = this.#successors.get(hold);
    if (successor !== undefined && claimsExclusion(hold)) {
      this.#successors.delete(hold);
      this.checker.beliefContinued(hold.id, successor.id);
    }
    const overlap = this.#working.get(hold) ?? null;
    if (overlap !== null) {
      this.#working.delete(hold);
      this.#context.report(overlap);
    }
    this.renewal.onBelief(hold);
  }

  onRelease(hold: Hold, isFinished: boolean): void {
    this.#working.delete(hold);
    if (isFinished) this.#unfinished.delete(hold);
    this.checker.beliefEnded(hold.id);
  }

  onHeal(): void {
    this.healUs = this.nowUs();
  }

  onCrash(node: NodeId): void {
    this.checker.crashed(node);
    this.leases.onCrash(node);
    if (this.#context.servers.includes(node)) this.#grants.onServerCrash();
    for (const hold of this.#working.keys()) if (hold.client === node) this.#working.delete(hold);
  }

  listSkipped(): SkippedCheck[] {
    if (this.#latest.size === 0)
      return listLockInvariants().map(({ name }) => ({
        property: name,
        reason: 'no client acquired a lock',
      }));
    const reasons = {
      [TOKENS]: this.#issued.size === 0 ? 'work() got no token' : null,
      [BELIEF]: this.#hasClaim
        ? null
        : 'work() got a token and no isHeld, so it may outlast its grant',
      [RENEWAL_INVARIANT.name]: this.renewal.findSkipReason(),
    };
    return Object.entries(reasons).flatMap(([property, reason]) =>
      reason === null ? [] : [{ property, reason }],
    );
  }
}
