import { getFaultDefinition, type FaultReport } from '../../sim/index.ts';
import { measureImpact, type ClientImpact, type FaultPeriod } from '../metrics/fault-impact.ts';
import { listClientRequests } from '../metrics/request.ts';
import { CLIENT_CRASHED } from './client-driver.ts';
import type { RunResult } from './run-result.ts';

const DEFAULT_NOUNS = { reads: 'reads', writes: 'writes' };
/** Longer than the pauses between the requests of a client that keeps trying. */
const MIN_IDLE_US = 1_000_000;

/** Measures what each fault did to the clients. Returns null if no workload or script drove them. */
export function measureClientImpact(result: RunResult): ClientImpact | null {
  const { scenario, history, world } = result;
  const { subject, workload, durationUs } = scenario;
  if (subject.selfDriven) return null;
  const requests = listClientRequests(history, Infinity, CLIENT_CRASHED);
  if (!requests.some(({ sentUs }) => sentUs < durationUs)) return null;
  const { operationNouns = DEFAULT_NOUNS, readOnlyOperations = [] } = subject;
  const { functions, f } = history.columns;
  const endUs = world.simulation.elapsedUs;
  return measureImpact({
    requests,
    getKind: ({ isRead, index }) =>
      isRead || readOnlyOperations.includes(functions[f[index]!]!)
        ? operationNouns.reads
        : operationNouns.writes,
    faults: result.faults.flatMap((report) => toPeriod(report, endUs) ?? []),
    workloadEndUs: durationUs,
    endUs,
    maxPauseUs: Math.max(MIN_IDLE_US, workload?.thinkMaxUs ?? 0),
  });
}

function toPeriod(report: FaultReport, runEndUs: number): FaultPeriod | null {
  const { id, kind, effect, targets, startUs, endUs } = report;
  const { holdsTargets = false, atOnce = false, harmless = false } = getFaultDefinition(kind);
  if (startUs === null || (effect === 0 && !(holdsTargets && targets.length > 0))) return null;
  // A forced timer is over at once, although its report stays active until all faults end.
  return {
    id,
    startUs,
    isHarmless: harmless,
    endUs: atOnce && harmless ? startUs : (endUs ?? runEndUs),
  };
}
