// The parts of a protocol definition that all lock protocols share.
import type { NodeId } from '../../../sim/index.ts';
import type { LockTimeline } from '../../kit/lock-timeline.ts';
import { fact } from '../../../util/index.ts';
import { describeProblem, validateNoValue } from '../../kit/operation-values.ts';
import type {
  ClientContext,
  FinalWriteContext,
  MetricValues,
  OperationRequest,
  Outcome,
  RunPhase,
  SkippedCheck,
  ProtocolWorkload,
  OperationProblem,
  RecoveryContext,
  Wait,
} from '../../kit/protocol.ts';
import { wait } from '../../kit/waits.ts';
import type { LockChecker } from './lock-checker.ts';
import { USAGE_METRICS } from './lock-usage.ts';
import type { WorkerConfig } from './worker.ts';

interface LockMonitor {
  readonly checker: LockChecker;
}

/** Clients increment and read a counter while they hold its lock. */
export const lockWorkload: ProtocolWorkload = {
  operations: ['increment', 'read'],
  operationNouns: { reads: 'lock operations', writes: 'lock operations' },
  createFinalWrite: createFinalSection,
  validateValue: (operation, _key, value) =>
    validateNoValue(
      operation,
      value,
      operation === 'increment' ? 'adds 1 under the lock' : 'reads under the lock',
    ),
};

/** An increment that comes close to its lease may rightly fail. A read still takes the lock. */
function createFinalSection({
  config,
  client,
  roundTripUs,
  generate,
}: FinalWriteContext): OperationRequest | null {
  const worker = config as WorkerConfig & ({ ttlUs: number } | { sessionTimeoutUs: number });
  const leaseUs = 'ttlUs' in worker ? worker.ttlUs : worker.sessionTimeoutUs;
  const sectionUs = (worker.holdsUs[client] ?? worker.holdUs[1]) + worker.gapUs + roundTripUs;
  return generate([2 * sectionUs < leaseUs ? 'increment' : 'read']);
}

export const LOCK_METRICS = {
  ...USAGE_METRICS,
  'overrun-max': {
    unit: 'us',
    description:
      'longest time that a client believed it held a lock after the service had ended the grant',
  },
} as const;

export function measureLocks({ checker }: LockMonitor): MetricValues<typeof LOCK_METRICS> {
  return { ...checker.usage.measure(), 'overrun-max': checker.metrics.overrunUs };
}

export function listSkipped(config: { readonly checkBelief: boolean }): readonly SkippedCheck[] {
  if (config.checkBelief) return [];
  const properties = ['mutual-exclusion-belief', 'belief-within-grant'];
  return properties.map((property) => ({ property, reason: 'checkBelief is false' }));
}

export function getLockTimeline({ checker }: LockMonitor): LockTimeline {
  return checker.timeline;
}

export function enterLockPhase({ checker }: LockMonitor, phase: RunPhase): void {
  if (phase === 'healed') checker.usage.healed();
}

/** Reports the start of a client's operation, and returns the function that completes it. */
export function beginOperation(
  context: ClientContext<unknown, LockMonitor>,
  operation: OperationRequest,
  token: number,
): (outcome: Outcome) => void {
  const usage = context.monitor?.checker.usage;
  usage?.operationBegan(context.env.id, operation);
  return (outcome) => {
    usage?.operationEnded(context.env.id);
    context.complete(token, outcome);
  };
}

export function endLocks({ checker }: LockMonitor): void {
  checker.ended();
}

/**
 * Rejects a lock name with a slash. Contenders are stored under the lock's path, so such a lock
 * would be mistaken for a contender of another lock.
 */
export function validateLockName(key: string): OperationProblem | null {
  if (!key.includes('/')) return null;
  return describeProblem(
    fact`"${key}" is not a valid lock name: it would be mistaken for a contender for "${key.slice(0, key.lastIndexOf('/'))}"`,
    fact`use a name without a slash`,
  );
}

/**
 * Returns the delays of the critical sections that may be in progress when the faults end: one for
 * each client, in the worst case all on the same key.
 */
export function sectionWaits(config: WorkerConfig, context: RecoveryContext): readonly Wait[] {
  const { holdUs, holdsUs, gapUs, holdReads, resourceTimeoutUs } = config;
  const sections = 1 + (holdReads === true ? context.keys : 0);
  const overridden = context.clients.filter((client) => holdsUs[client] !== undefined);
  return [
    ...overridden.map((client) => wait(`holds.${client}`, holdsUs[client]!, sections)),
    wait('hold', holdUs[1], (context.clients.length - overridden.length) * sections),
    wait('gap', gapUs, context.clients.length),
    // A client whose read or write was lost holds its lock until this timeout.
    wait('resourceTimeout', resourceTimeoutUs, 2),
  ];
}

/** Clients need a majority of the lock servers, and the resource, which is the last server. */
export function hasLockQuorum(servers: readonly NodeId[], core: readonly NodeId[]): boolean {
  return core.includes(servers.at(-1)!) && 2 * (core.length - 1) > servers.length - 1;
}
