import { because, fact } from '../../checker/index.ts';
import type { NodeActivity } from '../runtime/index.ts';
import { POLLING } from '../../sim/index.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import { explainDataLoss, explainNoRecovery } from './applicability.ts';
import { PATIENCE_US, type CheckPhase } from './check-phase.ts';
import { findFate } from './describe-worker.ts';
import type { CheckOutcome, Finding } from './finding.ts';
import { replayRequests } from './experiments.ts';
import {
  formatTime,
  getServerName,
  getServiceName,
  hasEndedForGood,
  hasSucceeded,
  isPending,
  isWork,
  listConnections,
} from './service-state.ts';
import { isSubscription, listWorkSources, type WorkSource } from './work-sources.ts';
import { nameService } from '../activity/service-activity.ts';

/** A worker that asked for work this recently is still at it. */
const RECENT_US = 5_000_000;
/** After the clients have stopped, the work that they caused ends within this time. */
const DRAIN_US = 2_000_000;
const FAULT_FREE_PATIENCE_US = 65_000_000;
/**
 * The error codes of Redis, AMQP, Kafka and MongoDB for a group, queue, topic or oplog that is gone.
 * @standard The protocols of those servers
 */
export const MISSING_QUEUE_CODES: readonly string[] = [
  'NOGROUP',
  '404',
  'unknownTopicOrPartition',
  'unknownTopicId',
  '286',
];

/** A worker that takes no work. It has no source if a fault kept it from ever asking for any. */
interface Stall {
  readonly worker: NodeActivity;
  readonly source: WorkSource | undefined;
}

/** Returns the true time from which a call for work shows that the worker is still at it. */
type Since = (source: WorkSource) => number;

/** Checks `workers-recover`. */
export function checkWorkers(phase: CheckPhase): CheckOutcome {
  const skipped = explainNoRecovery(phase);
  if (skipped !== null) return { skipped };
  // A poll may have a long period, so any since the last fault will do.
  const since: Since = ({ name }) =>
    Math.max(phase.recoveredUs, name === POLLING ? 0 : phase.startUs - RECENT_US);
  const listSources = ({ machine }: NodeActivity): WorkSource[] =>
    listWorkSources(phase.simulation, machine.host.id);
  const findStalls = (worker: NodeActivity): Stall[] =>
    listStalls(phase, worker, listSources(worker), since);
  const stalled = new Set(phase.services);
  phase.waitUntil(() => {
    for (const worker of stalled) if (findStalls(worker).length === 0) stalled.delete(worker);
    return [...stalled].every(hasEndedForGood);
  });
  const stalls = [...stalled].flatMap(findStalls);
  if (stalls.length === 0)
    return phase.services.some((worker) => listSources(worker).length > 0)
      ? []
      : { skipped: 'no service takes work from a server' };
  const dataLosses = stalls.map((stall) => findDataLoss(phase, stall));
  const findings = stalls
    .filter((_, index) => dataLosses[index] === null)
    .map((stall) => createFinding(phase, stall, since));
  return findings.length === 0 ? { skipped: dataLosses[0]! } : findings;
}

function listStalls(
  phase: CheckPhase,
  worker: NodeActivity,
  sources: readonly WorkSource[],
  since: Since,
): Stall[] {
  if (sources.length === 0)
    return hasFailedToStart(phase, worker) ? [{ worker, source: undefined }] : [];
  return sources
    .filter((source) => countConsumers(phase, worker, source, since) < countExpected(phase, source))
    .map((source) => ({ worker, source }));
}

/** Whether a process without a port ran into a fault, and has achieved nothing since. */
function hasFailedToStart({ calls, disturbedUs }: CheckPhase, worker: NodeActivity): boolean {
  const { lastPort, host } = worker.machine;
  if (lastPort !== null) return false;
  const own = calls.filter(({ from, expectsResponse }) => from === host.id && expectsResponse);
  const failure = own.findLastIndex(
    (call) =>
      !hasSucceeded(call) &&
      (call.received ?? call.endedAt ?? { atUs: Infinity }).atUs >= disturbedUs,
  );
  if (failure < 0) return false;
  return host.isDown || !own.slice(failure).some((call) => isWork(call) && hasSucceeded(call));
}

/** A process that cancels its subscription while it shuts down does not speak for its successor. */
function hasUnsubscribed({ calls }: CheckPhase, worker: NodeActivity, source: WorkSource): boolean {
  const last = source.calls.at(-1);
  if (last === undefined || !isSubscription(last)) return false;
  if (worker.machine.host.isDown || last.sent.atUs < worker.startedUs) return false;
  return calls
    .slice(calls.lastIndexOf(last))
    .some(
      ({ connection, intake }) => connection === last.connection && intake?.step === 'unsubscribe',
    );
}

/** A process with a connection for each of several queues has to resume all of them. */
function countExpected({ disturbedUs }: CheckPhase, { name, calls }: WorkSource): number {
  const early = calls.filter(
    ({ protocol, sent }) => protocol === 'redis' && name !== POLLING && sent.atUs < disturbedUs,
  );
  const queues = new Set(early.map(({ data: [first] }) => first?.key ?? first?.table));
  return Math.max(1, Math.min(queues.size, new Set(early.map((call) => call.connection)).size));
}

/** Counts the connections on which the process waits for work, or has asked for it recently. */
function countConsumers(
  phase: CheckPhase,
  worker: NodeActivity,
  source: WorkSource,
  since: Since,
): number {
  if (worker.machine.host.isDown) return 0;
  const connections = listConnections(phase.activity, worker);
  const earliestUs = Math.max(since(source), worker.startedUs);
  const active = source.calls.filter((call) => {
    if (call.response?.isError === true || call.intake?.cancelledBy !== undefined) return false;
    if (isSubscription(call) || isPending(call)) return connections.get(call.connection) === true;
    return (call.received?.atUs ?? -1) >= earliestUs;
  });
  return new Set(active.map(({ connection }) => connection)).size;
}

/** A worker cannot be expected to create again the queue that a server has lost. */
function findDataLoss(phase: CheckPhase, { source }: Stall): string | null {
  const last = source?.calls.findLast(({ response }) => response !== null);
  const isMissing = last !== undefined && MISSING_QUEUE_CODES.includes(last.response!.code ?? '');
  return isMissing ? explainDataLoss(phase, last) : null;
}

/** Adds up the consumers of all replicas, because a leader or a partition may move among them. */
function countInService(
  phase: CheckPhase,
  service: string,
  wanted: WorkSource | undefined,
  since: Since,
): number {
  const counts = phase.services
    .filter((worker) => getServiceName(worker) === service)
    .flatMap((worker) =>
      listWorkSources(phase.simulation, worker.machine.host.id)
        .filter(({ name }) => name === (wanted?.name ?? name))
        .filter(({ calls }) => calls[0]?.protocol === (wanted ?? { calls }).calls[0]?.protocol)
        .filter((source) => !hasUnsubscribed(phase, worker, source))
        .map((source) =>
          Math.min(countConsumers(phase, worker, source, since), countExpected(phase, source)),
        ),
    );
  return counts.reduce((sum, count) => sum + count, 0);
}

/** Whether the work starts again once the services receive requests, and goes on after them. */
function resumesOnRequest(phase: CheckPhase, worker: NodeActivity, lost: WorkSource): boolean {
  if (!replayRequests(phase)) return false;
  const quietUs = phase.simulation.nowUs + DRAIN_US;
  const isResumed = (source: WorkSource): boolean =>
    source.name === lost.name &&
    getServerName(phase.simulation, source.server) ===
      getServerName(phase.simulation, lost.server) &&
    countConsumers(phase, worker, source, () => quietUs) >= countExpected(phase, source);
  return phase.waitUntil(() =>
    listWorkSources(phase.simulation, worker.machine.host.id).some(isResumed),
  );
}

function createFinding(phase: CheckPhase, { worker, source }: Stall, since: Since): Finding {
  const { simulation } = phase;
  const { name } = worker.machine.host;
  const service = getServiceName(worker);
  const { state, sentence, calls } = findFate(worker, source);
  const server = source === undefined ? [] : [simulation.nameOf(source.server)];
  const summary =
    source === undefined
      ? fact`${name} never began to take work`
      : fact`${name} no longer takes work from ${server}`;
  const last = source?.calls.findLast(hasSucceeded);
  const count = countInService(phase, service, source, since);
  const waited = formatDuration(simulation.nowUs - phase.recoveredUs);
  // A process that merely stopped may take work only on demand. The others show what went wrong.
  const mayBeIdle = source !== undefined && (state === 'stopped' || state === 'is disconnected');
  const idleUs = mayBeIdle ? PATIENCE_US : DRAIN_US;
  return {
    anomaly: { ...fact`${summary}: ${sentence}`, kind: `${service} ${state}` },
    reasons: [
      ...(last === undefined
        ? []
        : [
            because(
              'last work',
              fact`Its last successful call for work was ${last.text}, at ${formatTime(simulation, last.sent)}.`,
            ),
          ]),
      because('waited', fact`It had not resumed ${waited} after the last fault ended.`),
    ],
    identity: {
      kind: state,
      place: {
        service,
        ...(source && { peer: nameService(simulation, source.server), data: [source.name] }),
      },
    },
    nodes: [name, ...server],
    calls: last === undefined ? calls : [...calls, last],
    event: simulation.trace.events,
    retest: () => !mayBeIdle || !resumesOnRequest(phase, worker, source),
    comparison: {
      key: `workers ${service} ${source?.name ?? ''} ${source?.calls[0]?.protocol ?? ''} ${count} ${idleUs}`,
      measure: (faultFree) => {
        const quietUs = faultFree.startUs + idleUs;
        faultFree.wait(Math.max(0, quietUs - faultFree.simulation.nowUs));
        const measure = (): number => countInService(faultFree, service, source, () => quietUs);
        faultFree.waitUntil(() => measure() > count, FAULT_FREE_PATIENCE_US);
        return measure();
      },
      confirm: (measured) =>
        measured > count ? fact`Without faults, ${service} keeps taking work.` : null,
    },
  };
}
