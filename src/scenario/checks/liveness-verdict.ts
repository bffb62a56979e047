import {
  because,
  fact,
  factText,
  renderViolation,
  type Anomaly,
  type Fact,
} from '../../checker/index.ts';
import type { History } from '../../history/index.ts';
import { LIVENESS } from '../model/property-names.ts';
import type { Scenario } from '../model/scenario.ts';
import { formatQuorumCore } from '../run/healing.ts';
import type { Relief } from '../run/run-options.ts';
import type { World } from '../run/world.ts';
import { formatDuration } from '../spec/units.ts';
import { cutShort, reportExempt, skip, type CheckResult } from './check-result.ts';
import { explainWaits } from './client-waits.ts';
import type { LivenessPhase } from './liveness.ts';

/** The `kind` of a reason that gives the error of a client's last attempt. */
export const LAST_ERROR = 'last error';

const PROCEDURE = 'bound after heal';

/** Decides `liveness` from where its phase ended. Returns null if the phase asks nothing of the clients. */
export function checkLiveness(
  world: World,
  history: History,
  liveness: LivenessPhase | null,
  truncated: boolean,
): CheckResult | null {
  if (liveness === null) return null;
  const { scenario, exemptions } = world;
  const { stage, operations, clients } = liveness;
  const hasWrites = operations.attempt !== null || operations.writtenKeys.size > 0;
  if (liveness.hasBegunWrites && !hasWrites) noteUncheckedWrites(world);
  if (clients?.isDecided === true && !hasWrites) {
    const result = clients.check();
    const isExempt = result?.verdict === 'violated' && exemptions.tryExempt(LIVENESS);
    return isExempt ? reportExempt(world, LIVENESS) : result;
  }
  if (world.readers.length === 0 && !hasWrites) return null;
  const isCutShort = truncated && scenario.checksProgress === true && stage !== 'done';
  if (stage !== 'serving' && stage !== 'lagging' && !isCutShort)
    return reportServed(world, liveness);
  if (truncated) return { verdict: 'inconclusive', sentence: explainStop(world) };
  if (world.isStoppedByViolation) return cutShort();
  if (stage === 'lagging') return skip('the replicas did not catch up');
  const missedBound = {
    boundUs: liveness.boundUs,
    clients: [...operations.waiting].map(({ host }) => host.id),
    unhealed: world.servers.filter(
      (id) => world.core?.core.includes(scenario.servers[id]!) === false,
    ),
  };
  if (exemptions.tryExempt(LIVENESS, { missedBound })) return reportExempt(world, LIVENESS);
  const nodes = [...operations.waiting].map(({ host }) => host.name);
  const { reasons, subject } = explainWaits(world, history, nodes, operations.attempt?.request.f);
  return {
    verdict: 'violated',
    nodes,
    ...(subject !== undefined && { subject }),
    ...renderViolation(describeFailure(world, liveness, nodes.join(', ')), [
      ...reasons,
      ...listLastErrors(world, liveness, nodes),
      ...explainQuorum(world),
      ...explainBound(liveness.boundUs, scenario),
    ]),
    procedure: PROCEDURE,
  };
}

function noteUncheckedWrites({ scenario: { subject }, simulation }: World): void {
  const reason =
    subject.advice?.noFinalWrite ??
    (subject.createFinalWrite === undefined
      ? `${subject.name} has no \`workload.createFinalWrite\``
      : 'no write is certain to succeed with these settings and data');
  simulation.limits.note({
    kind: 'unchecked-writes',
    message: `Writes after the faults were not checked: ${reason}.`,
  });
}

function describeCore({ core, scenario }: World): Fact | '' {
  return core === null ? '' : fact` of ${formatQuorumCore(core, scenario.servers)}`;
}

function reportServed(
  world: World,
  { servedAfterUs, boundUs, operations }: LivenessPhase,
): CheckResult {
  const extended =
    servedAfterUs! > boundUs && world.missedBound === null ? fact` without progress` : '';
  const served = fact`every client was served within ${formatDuration(servedAfterUs!)} of the heal${describeCore(world)} (bound ${formatDuration(boundUs)}${extended})`;
  const writes =
    operations.writtenKeys.size > 0 ? 'new writes succeeded' : 'writes were not checked';
  const parts = [
    ...(world.readers.length > 0 ? [factText(served)] : []),
    ...(world.scenario.checksProgress === true ? [writes] : []),
    ...(world.missedBound === null ? [] : [describeBadLuck(world.missedBound.relief)]),
  ];
  return { verdict: 'holds', sentence: parts.join('; '), procedure: PROCEDURE };
}

function describeBadLuck({ stopsLoss, limitsReaders }: Relief): string {
  const causes = [stopsLoss && 'lost messages', limitsReaders && 'the load of the final reads'];
  return `a bound was missed by bad luck, because of ${causes.filter(Boolean).join(' or ')}`;
}

function describeFailure(world: World, liveness: LivenessPhase, clients: string): Anomaly {
  const { attempt, waiting } = liveness.operations;
  const bound = formatDuration(liveness.boundUs);
  const healed = describeCore(world);
  if (attempt !== null) {
    const { request, count } = attempt;
    return waiting.size > 1
      ? {
          kind: 'no write under contention',
          ...fact`no ${request.f} succeeded while ${clients} competed for one key after the heal${healed} (attempts: ${count}, bound ${bound})`,
        }
      : {
          kind: 'no new write',
          ...fact`${clients} could not complete a new ${request.f} on ${request.key ?? ''} after the heal${healed} (attempts: ${count}, bound ${bound})`,
        };
  }
  if (liveness.servedAfterUs !== null)
    return {
      kind: LIVENESS,
      ...fact`${clients} recovered after the heal${healed}, but a later request did not succeed within ${bound}`,
    };
  return {
    kind: LIVENESS,
    ...(world.core === null
      ? fact`${clients} could not complete a read within ${bound} after all faults were healed`
      : fact`${clients} could not complete a read within ${bound} of the heal${healed}`),
  };
}

/** The error of a write, or of the user's own code, often names the cause. */
function listLastErrors(
  { scenario }: World,
  { operations }: LivenessPhase,
  waiting: readonly string[],
): Fact[] {
  if (scenario.subject.isOpaque !== true && operations.attempt === null) return [];
  const clientsByError = new Map<string, string[]>();
  for (const client of waiting) {
    const error = operations.lastErrors.get(client);
    if (error !== undefined)
      clientsByError.set(error, [...(clientsByError.get(error) ?? []), client]);
  }
  return [...clientsByError].map(([error, clients]) =>
    because(LAST_ERROR, fact`Last error of ${clients.join(', ')}: ${error}`),
  );
}

function explainQuorum({ core, scenario }: World): Fact[] {
  const { stalledQuorum } = scenario.subject.advice ?? {};
  return core === null || stalledQuorum === undefined ? [] : [because('quorum', stalledQuorum)];
}

/**
 * Explains how the liveness bound is derived, or warns that it is too short for this configuration.
 */
function explainBound(boundUs: number, { recovery }: Scenario): Fact[] {
  if (recovery === undefined || recovery.basis === '') return [];
  const needed = fact`${formatDuration(recovery.boundUs)}: ${recovery.basis}`;
  if (boundUs < recovery.boundUs)
    return [
      because(
        'bound too short',
        fact`The scenario's liveness bound may be too short: correct code can need ${needed}.`,
      ),
    ];
  return [
    because(
      'bound',
      fact`With this configuration, recovery takes at most ${needed}, and the time for messages.`,
    ),
  ];
}

export function reportEventLimit(world: World): CheckResult {
  return { verdict: 'inconclusive', sentence: explainStop(world), procedure: 'event limit' };
}

/**
 * Explains why an event limit ended the run: the limit is too low, or a node never becomes idle.
 */
function explainStop({ simulation, scenario }: World): string {
  const { events } = simulation.trace;
  if (events < scenario.maxEvents)
    return `the run was stopped at event ${events}, as requested, before ${scenario.livenessUs === null ? 'its end' : 'its liveness phase ended'}.`;
  const reached = `the run reached its event limit at event ${events}, ${formatDuration(simulation.elapsedUs)} into its ${formatDuration(scenario.durationUs)}.`;
  const perSecond = Math.round(events / Math.max(simulation.nowUs / 1_000_000, 1e-6));
  return `${reached} Either a node never becomes idle (${perSecond} events per virtual second: look for a zero-length timer or a message loop), or maxEvents is too low for this scenario.`;
}
