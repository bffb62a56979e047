import { because, fact, type Fact } from '../../../checker/verdict/fact.ts';
import type { NodeActivity } from '../../../services/runtime/node-activity.ts';
import { formatDuration } from '../../spec/units.ts';
import { explainDataLoss, explainNoRecovery } from './applicability.ts';
import { PATIENCE_US, type CheckPhase } from './check-phase.ts';
import { describeWorker } from './describe-worker.ts';
import type { CheckOutcome, Finding } from './finding.ts';
import { sendProbes, type ProbeResult } from './probe.ts';
import { getStage, listRequestKinds, type RequestKind } from './request-kinds.ts';
import {
  formatTime,
  getServiceName,
  groupBy,
  hasEndedForGood,
  hasSucceeded,
  isWork,
} from './service-state.ts';
import { findUnfinishedResponses } from './unfinished-responses.ts';

const FIRST_PAUSE_US = 250_000;
/** A pool may have to fail once on each of its dead connections, so the attempts stay frequent. */
const MAX_PAUSE_US = 10_000_000;
const MIN_STAGE_US = 60_000_000;
const FAULT_FREE_PATIENCE_US = 10_000_000;
/** A service that trips over the copy of a request has reached its data, so it works. */
const DUPLICATE = /duplicate|unique|constraint|already exists|E11000/i;

/** The probes of one kind of request on one replica. */
interface Trial {
  readonly kind: RequestKind;
  readonly target: NodeActivity;
  readonly failures: ProbeResult[];
}

/** Checks `requests-recover`. */
export function checkRequests(phase: CheckPhase): CheckOutcome {
  const skipped = explainNoRecovery(phase);
  if (skipped !== null) return { skipped };
  const unfinished = findUnfinishedResponses(phase);
  if (unfinished.length > 0) return unfinished;
  const kinds = listRequestKinds(phase);
  if (kinds.length === 0 || phase.prober === undefined)
    return { skipped: 'no client sent a request that can be replayed (HTTP/1 without TLS)' };
  const trials = kinds.flatMap(createTrials).filter((trial) => !hasRecovered(phase, trial));
  const startUs = phase.simulation.nowUs;
  const failing = runTrials(phase, trials);
  const excuses = failing.map((trial) => findDataLoss(phase, trial));
  const findings = failing
    .filter((_, index) => excuses[index] === null)
    .map((trial) => createFinding(phase, trial, failing, startUs));
  return findings.length === 0 && failing.length > 0 ? { skipped: excuses[0]! } : findings;
}

function createTrials(kind: RequestKind): Trial[] {
  return kind.replicas.map((target) => ({ kind, target, failures: [] }));
}

/** A request that succeeded after the last fault saves a probe. */
function hasRecovered({ recoveredUs }: CheckPhase, { kind, target }: Trial): boolean {
  const { id, isDown } = target.machine.host;
  const last = kind.calls.findLast(({ to }) => to === id);
  if (last === undefined || isDown) return false;
  return hasSucceeded(last) && last.sent.atUs >= Math.max(recoveredUs, target.startedUs);
}

/** Returns the trials that never passed. The stages keep a write from breaking an earlier kind. */
function runTrials(phase: CheckPhase, trials: readonly Trial[]): Trial[] {
  const deadlineUs = phase.simulation.nowUs + PATIENCE_US;
  return [...groupBy(trials, ({ kind }) => getStage(kind.calls)).values()].flatMap((stage) =>
    repeatUntilPassed(phase, stage, Math.max(deadlineUs, phase.simulation.nowUs + MIN_STAGE_US)),
  );
}

function repeatUntilPassed(phase: CheckPhase, trials: Trial[], deadlineUs: number): Trial[] {
  let failing = trials;
  for (let round = 0; failing.length > 0; round += 1) {
    const probes = failing.map(({ kind: { samples }, target }) => ({
      sample: samples[round % samples.length]!,
      target,
    }));
    const results = sendProbes(phase, probes);
    for (const [index, { failures }] of failing.entries()) failures.push(results[index]!);
    failing = failing.filter(({ kind }, index) => !hasPassed(kind, results[index]!));
    const isHopeless = failing.every(({ target }) => hasEndedForGood(target));
    if (isHopeless || phase.simulation.nowUs >= deadlineUs) break;
    phase.wait(Math.min(FIRST_PAUSE_US * 2 ** round, MAX_PAUSE_US));
  }
  return failing;
}

function hasPassed({ isSafe }: RequestKind, { status, detail, calls }: ProbeResult): boolean {
  if (status === null) return false;
  if (status < 500 || isSafe) return status < 500;
  const errors = calls.flatMap(({ response }) =>
    response?.isError === true ? [response.text] : [],
  );
  return [detail, ...errors].some((text) => DUPLICATE.test(text));
}

/** Lost data can explain a failure only if the service still gets responses from that server. */
function findDataLoss(phase: CheckPhase, { target, failures }: Trial): string | null {
  const { calls } = failures.at(-1)!;
  const own = calls.filter((call) => call.from === target.machine.host.id && isWork(call));
  // Redis never keeps its scripts, so its clients have to load them again.
  if (own.some(({ response }) => response?.text.startsWith('NOSCRIPT'))) return null;
  const reasons = own.map((call) => (call.received === null ? null : explainDataLoss(phase, call)));
  return reasons.find((reason) => reason !== null) ?? null;
}

function createFinding(
  phase: CheckPhase,
  { kind, target, failures }: Trial,
  failing: readonly Trial[],
  startUs: number,
): Finding {
  const { simulation, recoveredUs } = phase;
  const { id, name } = target.machine.host;
  const { status, detail } = failures.at(-1)!;
  const { call } = kind.samples[(failures.length - 1) % kind.samples.length]!;
  const symptom =
    status === null
      ? fact`${name} still does not respond to ${call.text} (${detail})`
      : fact`${name} still responds to ${call.text} with ${status}`;
  const others = failing.filter((other) => other.target === target && other.kind !== kind);
  const passing = kind.replicas.length - failing.filter((other) => other.kind === kind).length;
  const reasons: Fact[] = [
    ...(status === null || detail === ''
      ? []
      : [because('response', fact`The response was: ${detail}`)]),
    because('state', fact`${describeWorker(simulation, id)}`),
    because(
      'attempts',
      fact`splitbrain replayed the request ${failures.length} times from ${formatTime(simulation, { atUs: startUs })} on, and it failed each time.`,
    ),
    ...(others.length === 0
      ? []
      : [
          because(
            'others',
            fact`These fail too: ${others.map((one) => one.kind.calls[0]!.pattern)}.`,
          ),
        ]),
  ];
  return {
    anomaly: {
      ...fact`${symptom}, ${formatDuration(simulation.nowUs - recoveredUs)} after the last fault ended`,
      kind: `${getServiceName(target)} ${status === null ? 'does not respond' : 'responds with 5xx'}`,
    },
    reasons,
    nodes: [name],
    event: simulation.trace.events,
    comparison: {
      key: `requests ${kind.key}`,
      measure: (faultFree) => countPassingReplicas(faultFree, kind.key),
      // The numbers are compared because only a leader may succeed, and it may be another replica.
      confirm: (count) => (count > passing ? fact`Without faults, the replay succeeds.` : null),
    },
  };
}

function countPassingReplicas(phase: CheckPhase, key: string): number {
  const kind = listRequestKinds(phase).find((one) => one.key === key);
  if (kind === undefined || phase.prober === undefined) return 0;
  const trials = createTrials(kind);
  const deadlineUs = phase.simulation.nowUs + FAULT_FREE_PATIENCE_US;
  return trials.length - repeatUntilPassed(phase, trials, deadlineUs).length;
}
