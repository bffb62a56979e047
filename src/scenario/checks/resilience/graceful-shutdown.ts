import { because, fact, type Fact } from '../../../checker/verdict/fact.ts';
import type { NodeActivity, StopRequest } from '../../../services/runtime/node-activity.ts';
import type { Call } from '../../../sim/calls/call.ts';
import { formatDuration } from '../../spec/units.ts';
import type { CheckPhase } from './check-phase.ts';
import type { CheckOutcome, Finding } from './finding.ts';
import {
  formatTime,
  getServiceName,
  getStatus,
  hasSucceeded,
  isLongPoll,
  isSafeMethod,
} from './service-state.ts';

/** A process that ends sooner than this after SIGTERM has not tried to wait for its requests. */
const PROMPT_US = 1_000_000;
const SHUTDOWN_FAULTS: readonly string[] = ['stop', 'rolling-deploy'];

/** One SIGTERM and the end of its process. All times are true times. */
interface Shutdown extends StopRequest {
  readonly service: NodeActivity;
  readonly endUs: number;
  readonly outcome: 'exited' | 'killed' | 'interrupted' | null;
}

/** Checks `graceful-shutdown`. It needs no further events. */
export function checkShutdowns(phase: CheckPhase): CheckOutcome {
  const shutdowns = phase.services.flatMap((service) =>
    service.stopRequests.map((request) => describeShutdown(phase, service, request)),
  );
  if (shutdowns.length === 0) return { skipped: 'no service received SIGTERM' };
  const inFlight = shutdowns.flatMap((shutdown) =>
    phase.calls
      .filter((call) => wasInFlight(call, shutdown) && !isLongLived(phase, call, shutdown))
      .map((call) => ({ call, shutdown })),
  );
  if (inFlight.length === 0) return { skipped: 'no request was in progress at a SIGTERM' };
  const lost = inFlight.filter(({ call, shutdown }) => isLost(phase, call, shutdown));
  const findings = lost
    .filter(({ call, shutdown }) => !hasOtherCause(phase, call, shutdown))
    .sort((a, b) => Number(b.shutdown.hasHandler) - Number(a.shutdown.hasHandler))
    .map(({ call, shutdown }) => createFinding(phase, call, shutdown));
  if (findings.length === 0 && lost.length > 0)
    return { skipped: 'another fault may explain the request that was lost in a shutdown' };
  return findings;
}

function describeShutdown(
  { faults, simulation: { originUs } }: CheckPhase,
  service: NodeActivity,
  request: StopRequest,
): Shutdown {
  const report = faults
    .flatMap(({ shutdowns = [] }) => shutdowns)
    .filter(
      ({ node, signalUs }) =>
        node === service.machine.host.name && originUs + signalUs <= request.atUs,
    )
    .sort((a, b) => a.signalUs - b.signalUs)
    .at(-1);
  const endUs = originUs + (report?.endUs ?? Infinity);
  return { ...request, service, endUs, outcome: report?.outcome ?? null };
}

/** A request that the process had not yet read raced with the closing of an idle connection. */
function wasInFlight(call: Call, { service, event, startedUs }: Shutdown): boolean {
  const { protocol, kind, from, to, read, received, endedAt } = call;
  return (
    to === service.machine.host.id &&
    from !== to &&
    kind === 'request' &&
    (protocol === 'http' || protocol === 'grpc') &&
    read !== null &&
    read.atUs >= startedUs &&
    read.event <= event &&
    (received ?? endedAt ?? { event: Infinity }).event > event
  );
}

function listSameKind({ calls }: CheckPhase, { pattern, protocol }: Call): Call[] {
  return calls.filter((call) => call.pattern === pattern && call.protocol === protocol);
}

/** Returns the times that the service took for the successful requests of this kind. */
function listDurationsUs(phase: CheckPhase, call: Call): number[] {
  return listSameKind(phase, call)
    .filter((other) => hasSucceeded(other) && other.read !== null)
    .map(({ read, answered }) => answered!.atUs - read!.atUs);
}

/** The clients of long polls, streams and upgrades expect to reconnect. */
function isLongLived(phase: CheckPhase, call: Call, { atUs }: Shutdown): boolean {
  const kind = listSameKind(phase, call);
  if (kind.some((other) => getStatus(other) === 101 || isStream(other))) return true;
  const durationsUs = listDurationsUs(phase, call);
  const mayBeEndless = isSafeMethod(call) || call.protocol === 'grpc' || isCutOff(call);
  if (durationsUs.length === 0 && mayBeEndless) return true;
  const longestUs = durationsUs.reduce((a, b) => Math.max(a, b), atUs - call.read!.atUs);
  return isLongPoll(call, longestUs);
}

function isCutOff({ answered, received }: Call): boolean {
  return answered !== null && received === null;
}

function isStream({ answered, received, endedAt, response }: Call): boolean {
  if (answered === null || response?.isError === true) return false;
  return ((received ?? endedAt)?.atUs ?? Infinity) - answered.atUs > 2 * PROMPT_US;
}

/** A 500 counts too, because that is what a request gets if the database pool is closed first. */
function isLost(phase: CheckPhase, call: Call, shutdown: Shutdown): boolean {
  if (call.received !== null)
    return getStatus(call) === 500 && call.answered!.event > shutdown.event;
  if (call.endedAt === null || call.isAbandoned) return false;
  const waitedUs = Math.min(call.endedAt.atUs, shutdown.endUs) - shutdown.atUs;
  const isOwnDoing = shutdown.outcome === 'exited' || call.endedAt.atUs < shutdown.endUs;
  if (waitedUs < PROMPT_US) return isOwnDoing;
  // The process did wait, so the request must have had more than enough time.
  const durationsUs = listDurationsUs(phase, call);
  const hadTime = durationsUs.length > 0 && durationsUs.every((us) => 2 * us < waitedUs);
  return hadTime && (isOwnDoing || shutdown.outcome === 'killed');
}

function hasOtherCause(phase: CheckPhase, call: Call, shutdown: Shutdown): boolean {
  const { simulation, faults, services, calls } = phase;
  const { service } = shutdown;
  // A second SIGTERM ends a process whose handler was registered with `once`.
  const signals = service.stopRequests.filter(({ startedUs }) => startedUs === shutdown.startedUs);
  if (signals.length > 1 && signals[0]!.hasHandler) return true;
  const lostUs = (call.received ?? call.endedAt!).atUs;
  const replicas = services
    .filter((other) => getServiceName(other) === getServiceName(service))
    .map(({ machine }) => machine.host.name);
  const others = faults.filter(
    ({ kind, targets, startUs }) =>
      simulation.originUs + startUs! <= lostUs &&
      !(SHUTDOWN_FAULTS.includes(kind) && targets.every((name) => replicas.includes(name))),
  );
  if (call.received === null && Math.min(lostUs, shutdown.endUs) - shutdown.atUs < PROMPT_US)
    return others.some(
      ({ kind, endUs }) =>
        kind !== 'jitter' &&
        !SHUTDOWN_FAULTS.includes(kind) &&
        simulation.originUs + (endUs ?? Infinity) >= call.sent.atUs,
    );
  // A slow or failed request can be the late effect of any earlier fault, or of a flaky dependency.
  const hasFailedDependency = calls.some(
    (other) =>
      other.from === call.to &&
      other.expectsResponse &&
      (other.received ?? other.endedAt ?? { atUs: Infinity }).atUs >= call.read!.atUs &&
      other.sent.atUs <= lostUs &&
      (other.response?.isError ?? (call.received === null || !other.isAbandoned)),
  );
  const failsAnyway = listSameKind(phase, call).some(
    (other) => getStatus(other) >= 500 && other.answered!.atUs < shutdown.atUs,
  );
  const isUnproven = call.received !== null && listDurationsUs(phase, call).length === 0;
  return others.length > 0 || hasFailedDependency || failsAnyway || isUnproven;
}

function createFinding({ simulation }: CheckPhase, call: Call, shutdown: Shutdown): Finding {
  const { name } = shutdown.service.machine.host;
  const sender = simulation.nameOf(call.from);
  const { kind, what, fix } = describeLoss(call, shutdown);
  return {
    anomaly: { ...fact`${name} ${what}`, kind },
    reasons: [
      because(
        'order',
        fact`${name} received the request from ${sender} at ${formatTime(simulation, call.read!)}, and SIGTERM at ${formatTime(simulation, shutdown)}.`,
      ),
      because('fix', fix),
    ],
    nodes: [name, sender],
    event: (call.received ?? call.endedAt!).event,
  };
}

function describeLoss(
  { text, received, endedAt }: Call,
  { hasHandler, outcome, atUs, endUs }: Shutdown,
): { readonly kind: string; readonly what: Fact; readonly fix: Fact } {
  if (!hasHandler)
    return {
      kind: 'no SIGTERM handler',
      what: fact`has no SIGTERM handler, so a deploy dropped ${text}`,
      fix: fact`Add one: ${"process.once('SIGTERM', () => server.close(() => process.exit()));"}`,
    };
  const fix = fact`On SIGTERM, wait for server.close() before you close other connections or exit.`;
  if (received !== null)
    return {
      kind: 'request failed',
      what: fact`responded to ${text} with 500 while it shut down`,
      fix,
    };
  if (endedAt!.atUs < endUs)
    return {
      kind: 'request dropped',
      what: fact`closed the connection of ${text} after SIGTERM, before the response was complete`,
      fix,
    };
  const delay = endUs === atUs ? 'immediately' : formatDuration(endUs - atUs);
  return outcome === 'killed'
    ? {
        kind: 'request never finished',
        what: fact`had not responded to ${text} when it was killed, ${delay} after SIGTERM`,
        fix,
      }
    : {
        kind: 'request dropped',
        what: fact`exited ${delay} after SIGTERM, before its response to ${text} was complete`,
        fix,
      };
}
