import { because, fact, type Fact } from '../../../checker/verdict/fact.ts';
import { formatDuration } from '../../spec/units.ts';
import { PATIENCE_US, type CheckPhase } from './check-phase.ts';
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

/** Checks `no-resource-leaks`. */
export function checkLeaks(phase: CheckPhase): CheckOutcome {
  const transactions = findIdleTransactions(phase);
  if (transactions.length > 0) return transactions;
  const suspects = phase.services
    .flatMap((owner) => listResources(phase, owner))
    .filter(hasSurplus);
  return suspects.flatMap((group) => investigate(phase, group) ?? []);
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
  return findGrowthWithRequests(phase, group) ?? suspectFaults(phase, group);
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
    const { status, detail } = sendProbes(phase, [probe])[0]!;
    phase.wait(SETTLE_US);
    const previous = count;
    count = countAgain(phase, group);
    if (count > previous) continue;
    const isExhausted =
      sent > 0 && (detail === 'timeout' || (sent >= MIN_SURPLUS && (status ?? 0) >= 500));
    return isExhausted && count === previous
      ? fact`Each replay of ${text} left one more, until the request failed after ${sent} replays.`
      : null;
  }
  return fact`Each of ${UNBOUNDED_GROWTH} replays of ${text} left one more.`;
}

function suspectFaults(phase: CheckPhase, group: ResourceGroup): Finding | null {
  if (phase.faults.length === 0) return null;
  const { count, key, owner } = group;
  const service = getServiceName(owner);
  const evidence = fact`They remained through ${formatDuration(PATIENCE_US)} without requests or faults.`;
  return {
    ...createFinding(phase, group, 'faults', evidence),
    comparison: {
      key: `leaks ${service} ${key}`,
      measure: (faultFree) => {
        const groups = faultFree.services
          .filter((replica) => getServiceName(replica) === service)
          .flatMap((replica) => listResources(faultFree, replica))
          .filter((other) => (other.server ?? other.key) === (group.server ?? key));
        // If they pile up without faults too, their number depends on the clients' requests.
        return groups.some(hasSurplus) ? Infinity : Math.max(0, ...groups.map((one) => one.count));
      },
      confirm: (normal) =>
        count >= normal + MIN_SURPLUS ? fact`Without faults, it has ${normal}.` : null,
    },
  };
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
    nodes: [name],
    event: simulation.trace.events,
  };
}
