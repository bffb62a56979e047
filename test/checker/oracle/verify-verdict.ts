import { canonicalJson } from '../../../src/history/canonical-json.ts';
import type { Dialect, History, Operation } from '../../../src/history/history.ts';
import type { Verdict } from '../../../src/checker/verdict/verdict.ts';

/**
 * A data type for the verifier. `step` returns the state after a recorded operation, or undefined
 * if its result is impossible. It shares no code with the checker.
 */
export interface VerifiedObject {
  readonly initial: unknown;
  readonly step: (state: unknown, op: Operation) => unknown;
  /** Whether the operation `must` have taken effect, `may` have, or should be ignored. */
  readonly role: (op: Operation) => 'must' | 'may' | 'ignore';
  /** Whether the operation is read-only. */
  readonly observes: (op: Operation) => boolean;
}

export interface Verification {
  readonly accepted: boolean;
  /** The reason for a rejection, or a description of what was verified. */
  readonly reason: string;
}

const MAX_STEPS = 2_000_000;
/** The limit for the verifier, which recurses once per operation. */
const MAX_OPERATIONS = 1_000;

/**
 * Verifies a certificate independently. It replays a linearization, or tries every order of a
 * counterexample while treating the object's other operations as optional.
 */
export function verifyVerdict(
  history: History,
  verdict: Verdict,
  object: VerifiedObject,
): Verification {
  const { certificate } = verdict;
  if (certificate === undefined)
    // If no operation had to take effect, there is nothing to order.
    return verdict.verdict === 'holds' && verifyOrders(history, [], object).accepted
      ? { accepted: true, reason: 'replayed 0 operations' }
      : { accepted: false, reason: 'there is no certificate' };
  if (certificate.kind === 'core')
    return verifyCore(history, certificate.core, object, certificate.settledBefore ?? 0);
  return verifyOrders(history, certificate.orders, object);
}

/** The verifier's own model of a register, a cas register or a store without append. */
export function verifiedRegister(dialect: Dialect): VerifiedObject {
  const reads = ['read', 'get', 'r'];
  const same = (a: unknown, b: unknown): boolean => canonicalJson(a) === canonicalJson(b);
  const refused = (op: Operation): boolean =>
    op.f === 'cas' &&
    (op.status === 'ok'
      ? op.output === false
      : op.status === 'fail' &&
        (dialect.casFail === 'compare-failed' ||
          (dialect.casFail === 'compare-if-reported' &&
            (op.error ?? '').toLowerCase().includes('compare'))));
  return {
    initial: dialect.initial ?? null,
    observes: (op) => reads.includes(op.f) || refused(op),
    role(op) {
      if (op.status === 'fail') return refused(op) ? 'must' : 'ignore';
      const hasNoResult =
        reads.includes(op.f) &&
        (op.status === 'info' ||
          op.output === undefined ||
          (op.output === null && dialect.nilRead === 'unknown'));
      if (hasNoResult) return 'ignore';
      return op.status === 'info' ? 'may' : 'must';
    },
    step(state, op) {
      if (reads.includes(op.f)) return same(state, op.output) ? state : undefined;
      if (op.f === 'delete') return null;
      if (op.f !== 'cas') return op.input ?? null;
      const [from, to] = op.input as [unknown, unknown];
      if (refused(op)) return same(state, from) ? undefined : state;
      return same(state, from) ? to : undefined;
    },
  };
}

function verifyOrders(
  history: History,
  orders: readonly (readonly number[])[],
  object: VerifiedObject,
): Verification {
  const seen = new Set<number>();
  for (const order of orders) {
    let state = object.initial;
    let begun = -1;
    for (const index of order) {
      const op = history.operation(index);
      if (seen.has(index)) return { accepted: false, reason: `#${index} is in the order twice` };
      seen.add(index);
      // An operation must not have completed before one that precedes it in the order started.
      if (op.complete < begun)
        return { accepted: false, reason: `#${index} ended before an operation ahead of it began` };
      begun = Math.max(begun, op.invoke);
      const after = object.step(state, op);
      if (after === undefined)
        return {
          accepted: false,
          // This is the verifier's own message, not the checker's.
          reason: `#${index} cannot end like this after ${canonicalJson(state)}`,
        };
      state = after;
    }
  }
  const missing = history
    .operations()
    .find((op) => object.role(op) === 'must' && !seen.has(op.index));
  if (missing !== undefined)
    return { accepted: false, reason: `#${missing.index} is missing from the order` };
  return { accepted: true, reason: `replayed ${seen.size} operations` };
}

function verifyCore(
  history: History,
  core: readonly number[],
  object: VerifiedObject,
  settledBefore: number,
): Verification {
  if (core.length === 0) return { accepted: false, reason: 'the core is empty' };
  const must = core.map((index) => history.operation(index));
  const first = must[0]!;
  for (const op of must)
    if (
      object.role(op) !== 'must' ||
      canonicalJson(op.key ?? null) !== canonicalJson(first.key ?? null)
    )
      return { accepted: false, reason: `#${op.index} does not belong in this core` };
  const last = Math.max(...must.map((op) => op.complete));
  if (settledBefore > 0)
    for (const op of history.operations())
      if (
        op.invoke < settledBefore &&
        op.complete <= last &&
        !core.includes(op.index) &&
        object.role(op) === 'must' &&
        canonicalJson(op.key ?? null) === canonicalJson(first.key ?? null)
      )
        must.push(op);
  if (must.length > MAX_OPERATIONS)
    return { accepted: false, reason: 'too large to try every order' };
  const required = new Set(must.map((op) => op.index));
  const may = history
    .operations()
    .filter(
      (op) =>
        !required.has(op.index) &&
        object.role(op) !== 'ignore' &&
        !object.observes(op) &&
        op.invoke < last &&
        canonicalJson(op.key ?? null) === canonicalJson(first.key ?? null),
    );
  const budget = { steps: MAX_STEPS };
  const found = someOrder(must, may, object.initial, object, -1, new Set(), budget);
  if (budget.steps <= 0) return { accepted: false, reason: 'too large to try every order' };
  return found
    ? { accepted: false, reason: 'these operations do have an order' }
    : { accepted: true, reason: `tried every order of ${must.length} operations` };
}

/**
 * Whether the remaining operations have a valid order. `now` is the latest invocation so far, and
 * operations that completed before it can no longer be placed.
 */
function someOrder(
  must: readonly Operation[],
  may: readonly Operation[],
  state: unknown,
  object: VerifiedObject,
  now: number,
  failed: Set<string>,
  budget: { steps: number },
): boolean {
  if (must.length === 0) return true;
  if (must.some((op) => op.complete < now) || budget.steps-- <= 0) return false;
  const left = may.filter((op) => op.complete > now);
  const name = `${canonicalJson(state)} ${must.map((op) => op.index).join()} ${left.map((op) => op.index).join()} ${now}`;
  if (failed.has(name)) return false;
  const deadline = Math.min(...must.map((op) => op.complete));
  for (const op of [...must, ...left]) {
    if (op.invoke > deadline) continue;
    const after = object.step(state, op);
    if (after === undefined) continue;
    const rest = must.filter((other) => other !== op);
    const optional = left.filter((other) => other !== op);
    const later = Math.max(now, op.invoke);
    if (someOrder(rest, optional, after, object, later, failed, budget)) return true;
  }
  failed.add(name);
  return false;
}
