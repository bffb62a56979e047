import { getFaultDefinition, type FaultReport, type NodeId } from '../../sim/index.ts';
import { measureImpact, type ClientImpact, type FaultPeriod } from '../metrics/fault-impact.ts';
import { listClientRequests, type ClientRequest } from '../metrics/request.ts';
import { CLIENT_CRASHED } from './client-driver.ts';
import { listRecordingNodes } from './client-names.ts';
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
  const { hosts } = world.simulation;
  const names = listRecordingNodes(scenario);
  const recorders = names.map((name) => hosts.findIndex((host) => host.name === name));
  const getClient = ({ process }: ClientRequest): NodeId =>
    recorders[Number(process) % recorders.length]!;
  const clients = [...new Set(requests.map(getClient))];
  const reach = world.faults.listReach();
  return measureImpact({
    requests,
    getClient,
    getKind: ({ isRead, index }) =>
      isRead || readOnlyOperations.includes(functions[f[index]!]!)
        ? operationNouns.reads
        : operationNouns.writes,
    faults: result.faults.flatMap((report) => {
      const period = toPeriod(report, endUs);
      if (period === null) return [];
      const hit = reach.get(report.id);
      if (hit === undefined || period.isHarmless === true) return period;
      return { ...period, cutOff: listCutOffClients(hit, clients, world.servers) };
    }),
    workloadEndUs: durationUs,
    endUs,
    maxPauseUs: Math.max(MIN_IDLE_US, workload?.thinkMaxUs ?? 0),
  });
}

/** Lists the clients that a fault stops, or keeps from most servers, unless it does that to all. */
function listCutOffClients(
  { targets, links }: { targets: readonly NodeId[]; links?: readonly (readonly NodeId[])[] },
  clients: readonly NodeId[],
  servers: readonly NodeId[],
): NodeId[] {
  const isBetweenServers = links?.some((link) => link.every((node) => servers.includes(node)));
  const cutOff = clients.filter((client) => {
    if (servers.includes(client)) return false;
    if (links === undefined) return targets.includes(client);
    const own = links.filter((link) => link.includes(client)).flat();
    const lost = servers.filter((server) => own.includes(server)).length;
    return lost > (isBetweenServers === true ? servers.length / 2 : 0);
  });
  return cutOff.length < clients.length ? cutOff : [];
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
