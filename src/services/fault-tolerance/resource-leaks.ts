import { because, fact, type Fact } from '../../checker/index.ts';
import { runPhase } from '../../util/index.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import { explainNoRecovery } from './applicability.ts';
import type { CheckPhase } from './check-phase.ts';
import { repeatFaults, replayRequests } from './experiments.ts';
import type { CheckOutcome, Finding } from './finding.ts';
import { findIdleTransactions } from './open-transactions.ts';
import { sendProbes, type Probe } from './probe.ts';
import { listRequestKinds } from './request-kinds.ts';
import { listResources, type ResourceGroup } from './resources.ts';
import { getServiceName } from './service-state.ts';

/** Fewer leftovers than this are not evidence of growth. */
const MIN_SURPLUS = 3;
/** More than the default maximum of any common pool. */
const UNBOUNDED_GROWTH = 101;
const STEADY_GROWTH_US = 100_000_000;
const SETTLE_US = 100_000;
/** A client needs time to reconnect before its connections and timers can be counted. */
const RECOVERY_US = 30_000_000;
const FAULT_ROUNDS = 2;

/** Checks `no-resource-leaks`. */
export function checkLeaks(phase: CheckPhase): CheckOutcome {
  const transactions = findIdleTransactions(phase);
  if (transactions.length > 0 && phase.world.scenario.runsToEnd !== true) return transactions;
  const suspects = phase.services
    .flatMap((owner) => listResources(phase, owner))
    .filter(hasSurplus);
  const leaks = suspects.flatMap((group) => {
    // Simulating many leaked connections can take minutes, which would look like a hang.
    const title = `checking whether ${getServiceName(group.owner)} leaks ${group.type}`;
    return runPhase(title, () => investigate(phase, group)) ?? [];
  });
  return [...transactions, ...leaks];
}

function hasSurplus(group: ResourceGroup | undefined): group is ResourceGroup {
  return group !== undefined && group.surplus >= MIN_SURPLUS;
}

function findAgain(phase: CheckPhase, { owner, key }: ResourceGroup): ResourceGroup | undefined {
  return listResources(phase, owner).find((group) => group.key === key);
}

function countAgain(phase: CheckPhase, group: ResourceGroup): number {
  return findAgain(phase, group)?.count ?? 0;
}

/** Looks for growth with time, with requests and with faults, in this order. */
function investigate(phase: CheckPhase, suspect: ResourceGroup): Finding | null {
  const { simulation } = phase;
  const startUs = simulation.nowUs;
  const startCount = countAgain(phase, suspect);
  /** Each new maximum of the count. */
  const rises: { readonly atUs: number; readonly count: number }[] = [];
  phase.waitUntil(() => {
    const now = findAgain(phase, suspect);
    if (!hasSurplus(now)) return true;
    const { count } = now;
    if (count > (rises.at(-1)?.count ?? startCount)) rises.push({ atUs: simulation.nowUs, count });
    return rises.length >= MIN_SURPLUS && count - startCount >= UNBOUNDED_GROWTH;
  });
  const group = findAgain(phase, suspect);
  if (!hasSurplus(group)) return null;
  if (rises.length >= MIN_SURPLUS && simulation.nowUs - rises.at(-1)!.atUs < STEADY_GROWTH_US) {
    const time = formatDuration(simulation.nowUs - startUs);
    const evidence = fact`The number rose from ${startCount} to ${group.count} in ${time} without requests or faults.`;
    return createFinding(phase, group, 'time', evidence);
  }
  return findGrowthWithRequests(phase, group) ?? findGrowthWithFaults(phase, group);
}

function findGrowthWithRequests(phase: CheckPhase, group: ResourceGroup): Finding | null {
  if (phase.prober === undefined) return null;
  // A request that creates something, such as a schedule, may well start a timer for it.
  const kinds = listRequestKinds(phase).filter(({ isSafe }) => isSafe || group.type !== 'timers');
  for (const { samples, replicas } of kinds) {
    const target = replicas.includes(group.owner) ? group.owner : replicas[0]!;
    const before = countAgain(phase, group);
    const evidence = repeatWhileGrowing(phase, group, { sample: samples[0]!, target });
    if (evidence === null) continue;
    const peak = countAgain(phase, group);
    if (phase.waitUntil(() => 2 * countAgain(phase, group) <= before + peak)) continue;
    return createFinding(phase, findAgain(phase, group)!, 'requests', evidence);
  }
  return null;
}

/** Sends one request at a time, for which a pool needs no further connection. */
function repeatWhileGrowing(phase: CheckPhase, group: ResourceGroup, probe: Probe): Fact | null {
  const { text } = probe.sample.call;
  let count = countAgain(phase, group);
  for (let sent = 0; sent < UNBOUNDED_GROWTH; sent += 1) {
    const { status, detail, exchange } = sendProbes(phase, [probe])[0]!;
    phase.wait(SETTLE_US);
    const previous = count;
    count = countAgain(phase, group);
    if (count > previous) continue;
    const hasFailed = (status ?? 0) >= 500 || exchange.succeeded === false;
    const isExhausted = sent > 0 && (detail === 'timeout' || (sent >= MIN_SURPLUS && hasFailed));
    return isExhausted && count === previous
      ? fact`Each replay of ${text} left one more, until the request failed after ${sent} replays.`
      : null;
  }
  return fact`Each of ${UNBOUNDED_GROWTH} replays of ${text} left one more.`;
}

/** A pool that a fault has filled stays as large when the fault is repeated. A leak grows again. */
function findGrowthWithFaults(phase: CheckPhase, group: ResourceGroup): Finding | null {
  // Earlier faults did not affect this process.
  const faults = phase.faults.filter(
    ({ startUs }) => phase.simulation.originUs + startUs! > group.owner.startedUs,
  );
  if (faults.length === 0 || explainNoRecovery(phase) !== null) return null;
  const grows = (experiment: () => void): boolean => {
    const before = countAgain(phase, group);
    experiment();
    phase.wait(RECOVERY_US);
    return !phase.waitUntil(() => countAgain(phase, group) <= before);
  };
  // The requests that accompany the faults must not be the cause.
  if (grows(() => replayRequests(phase))) return null;
  const counts = [countAgain(phase, group)];
  for (let round = 1; round <= FAULT_ROUNDS; round += 1) {
    if (
      !grows(() => {
        repeatFaults(phase, faults, round);
      })
    )
      return null;
    counts.push(countAgain(phase, group));
  }
  const evidence = fact`splitbrain repeated the faults, and the number rose each time: ${counts}.`;
  return createFinding(phase, findAgain(phase, group)!, 'faults', evidence);
}

function createFinding(
  { simulation }: CheckPhase,
  group: ResourceGroup,
  cause: 'time' | 'requests' | 'faults',
  evidence: Fact,
): Finding {
  const { owner, type, count, noun } = group;
  const { name } = owner.machine.host;
  return {
    anomaly: {
      ...fact`${name} has ${count} ${noun}, and their number grows with ${cause}`,
      kind: `${getServiceName(owner)} ${type}`,
    },
    reasons: [because('origin', group.describeOrigin()), because('growth', evidence)],
    identity: { kind: `leaked ${type}`, place: { service: getServiceName(owner), ...group.place } },
    nodes: [name],
    event: simulation.trace.events,
  };
}
