import { loadTiers } from '../../protocols/catalogue.ts';
import type { LaneState } from '../../protocols/index.ts';
import type { TierConfig, TiersConfig } from '../../protocols/tiers/config.ts';
import type { Role } from '../../protocols/tiers/tier-roles.ts';
import type { Scenario, World } from '../../scenario/index.ts';
import { addToGroup } from '../../util/index.ts';

export interface TierData {
  readonly name: string;
  readonly role: Role;
  /** Its servers, followed by its read replicas. */
  readonly nodes: readonly number[];
  readonly callees: readonly string[];
  /** The number of calls between the clients and this tier, on the shortest path. */
  readonly depth: number;
  readonly config: TierConfig;
}

type Sample = readonly [timeUs: number, value: number];

export interface TiersData {
  /** The clients call the first tier. */
  readonly tiers: readonly TierData[];
  /** The values of some metrics over time, by name. */
  readonly samples: Readonly<Record<string, readonly Sample[]>>;
}

const SAMPLES_PER_RUN = 100;
const SAMPLED_METRICS = [
  'data-reads',
  'computations',
  'expired-in-memory',
  'expired-on-lookup',
  'sweep-scanned',
  'pages-per-query',
  'lookups-per-absent-key',
];

/** Records what the picture of a multi-tier system needs beyond the trace. It only observes. */
export class TiersProbe {
  readonly #world: World;
  readonly #samples = new Map<string, Sample[]>();
  #nextUs = 0;

  constructor(world: World) {
    this.#world = world;
  }

  onEvent(): void {
    const { simulation, scenario } = this.#world;
    if (simulation.elapsedUs < this.#nextUs) return;
    const stepUs = Math.max(1, scenario.durationUs, simulation.elapsedUs) / SAMPLES_PER_RUN;
    this.#nextUs = (Math.floor(simulation.elapsedUs / stepUs) + 1) * stepUs;
    this.#sample();
  }

  /** Adds the queue in front of a server, which its program cannot see. */
  addQueue(node: number, lane: LaneState): LaneState {
    const queue = this.#world.stations.get(node)?.waiting;
    if (queue === undefined) return lane;
    const { fields } = lane;
    return { ...lane, fields: 'breaker' in fields ? { ...fields, queue } : { queue, ...fields } };
  }

  collect(): TiersData {
    this.#sample();
    return { tiers: listTiers(this.#world.scenario), samples: Object.fromEntries(this.#samples) };
  }

  #sample(): void {
    for (const { name, value } of this.#world.figures())
      if (SAMPLED_METRICS.includes(name) && value !== (this.#samples.get(name)?.at(-1)?.[1] ?? 0))
        addToGroup(this.#samples, name, [this.#world.simulation.elapsedUs, value]);
  }
}

/** Lists the tiers that a request can reach, in breadth-first order. */
function listTiers({ config: given, servers }: Scenario): TierData[] {
  const system = given as TiersConfig;
  const { findRole, getAllServers, getTier } = loadTiers();
  const depths = new Map([[Object.keys(system.tiers)[0] ?? servers[0]!, 1]]);
  const tiers: TierData[] = [];
  for (const [name, depth] of depths) {
    const config = getTier(system, name);
    const callees = [config.cache?.at ?? name, ...Object.keys(config.asks)].filter(
      (callee) => callee !== name,
    );
    for (const callee of callees) if (!depths.has(callee)) depths.set(callee, depth + 1);
    const nodes = [...getAllServers(system, name), ...(config.replicas ?? [])].map((server) =>
      servers.indexOf(server),
    );
    tiers.push({ name, role: findRole(name, system.tiers), nodes, callees, depth, config });
  }
  return tiers;
}
