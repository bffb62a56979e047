import {
  expandNames,
  listOmittedFaults,
  parseDurationUs,
  writeDuration,
  type RunSubject,
} from '../../scenario/index.ts';
import { selectFaults, type RandomStream } from '../../sim/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';

/** The fewest servers for a write to overtake another, and enough clients to use them all. */
export const LAG_TOPOLOGY = { servers: 3, clients: 6 } as const;
/** With fewer keys, a server's own writes soon replace the values that would show what it lacks. */
const KEYS = [8, 16];
const OPERATIONS_PER_CLIENT = 70;

/**
 * Starts a run with a period in which some servers lag behind one other, and nothing else fails. A
 * write then reaches a server before the writes that it depends on. Random faults rarely show that,
 * because they end too soon, or stop the clients that would see it.
 */
export function drawLag(
  { config = {}, topology, workload, nemesis, duration, suiteLevel, assumes }: ScenarioDocument,
  protocol: RunSubject | undefined,
  stream: RandomStream,
): Partial<ScenarioDocument> {
  const servers = expandNames(topology.servers, 'n');
  if (
    servers.length < LAG_TOPOLOGY.servers ||
    workload === undefined ||
    typeof nemesis !== 'object'
  )
    return {};
  const fatal =
    protocol === undefined
      ? []
      : listOmittedFaults(
          protocol,
          protocol.parseConfig(config, servers.length),
          servers.length,
          assumes,
        );
  if (selectFaults(['holds-messages', 'hits-servers']).every((kind) => fatal.includes(kind)))
    return {};
  const lagUs = Math.ceil(parseDurationUs(duration) / 3);
  const thinkUs = Math.ceil(lagUs / OPERATIONS_PER_CLIENT);
  const offset = stream.between(1, servers.length - 1);
  // A sequential store needs a majority, which one slow link leaves intact.
  const senders = suiteLevel === 'causal' ? servers : [stream.pick(servers)];
  const mix = Object.keys(workload.mix).map((f) => [f, f === 'read' ? 3 : 1] as const);
  return {
    nemesis: { ...nemesis, from: writeDuration(lagUs) },
    faults: senders.map((from) => ({
      id: `lag-${from}`,
      at: '0s',
      for: writeDuration(lagUs),
      kind: 'clog',
      from,
      to: servers[(servers.indexOf(from) + offset) % servers.length]!,
      mayMiss: true,
    })),
    workload: {
      ...workload,
      mix: Object.fromEntries(mix),
      keys: stream.pick(KEYS),
      think: [writeDuration(thinkUs >> 1), writeDuration(thinkUs + (thinkUs >> 1))],
    },
  };
}
