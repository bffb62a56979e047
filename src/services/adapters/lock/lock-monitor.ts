import { loadLocks } from '../../../protocols/catalogue.ts';
import type {
  Grant,
  InvariantDefinition,
  LockChecker,
  MonitorContext,
  SkippedCheck,
} from '../../../protocols/index.ts';
import type { NodeId } from '../../../sim/index.ts';

export interface Hold extends Grant {
  readonly hasIsHeld: boolean;
}

const BELIEF = 'mutual-exclusion-belief';
const TOKENS = 'token-monotone';

/** The other invariants of locks need the server's view of a grant, or test the resource. */
export const listLockInvariants = (): InvariantDefinition[] =>
  loadLocks().lockInvariants.filter(({ name }) =>
    [BELIEF, 'mutual-exclusion-effect', 'no-lost-update', TOKENS].includes(name),
  );

/** A hold with only a token relies on fencing, and does not claim to be the only one. */
const claimsExclusion = ({ hasIsHeld, token }: Hold): boolean => hasIsHeld || token === null;

/**
 * Feeds the holds of an adapter to the lock checker. A belief is known only when its client runs,
 * so a hold ends when the next one begins, unless its client claims the lock again afterwards.
 */
export class LockMonitor {
  readonly checker: LockChecker;
  /** Whether a lock passed on from a holder that had lost it or crashed. */
  hasTakeover = false;
  /** The length of the fault phase, or 0 unless all servers were healed. */
  healUs = 0;
  readonly #nowUs: () => number;
  /** The latest hold of each key. */
  readonly #latest = new Map<string, Hold>();
  /** The holds whose client has not finished its work. */
  readonly #unfinished = new Set<Hold>();
  readonly #successors = new Map<Hold, Hold>();
  /** Each entry is `token key`. */
  readonly #issued = new Set<string>();
  #hasClaim = false;

  constructor({ nowUs, nameOf, report }: MonitorContext) {
    this.#nowUs = nowUs;
    this.checker = new (loadLocks().LockChecker)(nowUs, nameOf, report, true, () => null);
  }

  /** @param tokenAtRequest The highest token of the key when the client asked for the lock. */
  onAcquire(hold: Hold, tokenAtRequest: number): void {
    const { key, token } = hold;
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
    if (successor === undefined || !claimsExclusion(hold)) return;
    this.#successors.delete(hold);
    this.checker.beliefContinued(hold.id, successor.id);
  }

  onRelease(hold: Hold, isFinished: boolean): void {
    if (isFinished) this.#unfinished.delete(hold);
    this.checker.beliefEnded(hold.id);
  }

  onHeal(): void {
    this.healUs = this.#nowUs();
  }

  onCrash(client: NodeId): void {
    this.checker.crashed(client);
  }

  listSkipped(): SkippedCheck[] {
    if (this.#latest.size === 0)
      return listLockInvariants().map(({ name }) => ({
        property: name,
        reason: 'no client acquired a lock',
      }));
    if (this.#issued.size === 0) return [{ property: TOKENS, reason: 'work() got no token' }];
    return this.#hasClaim
      ? []
      : [{ property: BELIEF, reason: 'work() got a token and no isHeld, so holds may overlap' }];
  }
}
