import { getEpochMs, type NodeEnv, type SimulatedTcp } from '../../../../sim/index.ts';
import { getOrCreate } from '../../../../util/index.ts';
import { findCluster } from '../../cluster.ts';
import { EnginePool } from '../../steps/engine-pool.ts';
import { findInitialState } from '../../steps/saved-databases.ts';
import { ClusterEngine } from './cluster-engine.ts';
import { ControlPlane } from './control-plane.ts';
import type { ReplicationSettings } from './options.ts';

export interface ClusterStart {
  /** The directory of PostgreSQL's binaries. */
  readonly programs: string;
  readonly schema: string;
  readonly replication: ReplicationSettings;
}

const engines = new EnginePool<SimulatedTcp, ClusterEngine>();
// eslint-disable-next-line determinism/no-module-state -- its keys belong to one run
const runs = new WeakMap<SimulatedTcp, Map<string, ControlPlane>>();

/** Returns the control plane of a member's cluster. The first member to start begins the run. */
export function getControlPlane(
  tcp: SimulatedTcp,
  env: NodeEnv,
  { programs, schema, replication }: ClusterStart,
): ControlPlane {
  const cluster = findCluster(tcp, env);
  const planes = getOrCreate(runs, tcp, () => new Map<string, ControlPlane>());
  const known = planes.get(cluster.name);
  if (known !== undefined) return known;
  const start = (dateMs: number): ClusterEngine => new ClusterEngine(programs, schema, dateMs);
  const engine = engines.acquire(tcp, env, programs, schema, start);
  const seed = tcp.simulation.streams.get(`postgres/${cluster.name}`).below(0x1_0000_0000);
  engine.begin(seed, getEpochMs(env) * 1_000 + env.wallUs(), findInitialState(env)?.slot);
  const control = new ControlPlane(tcp, cluster, engine, replication);
  planes.set(cluster.name, control);
  return control;
}
