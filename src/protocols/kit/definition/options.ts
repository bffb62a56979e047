import type { ConfigOf, ConfigTable } from '../config/config-table.ts';
import type { ProtocolBugs } from './bugs.ts';
import type { ProtocolChecks } from './checks.ts';
import type { ProtocolConfig } from './config.ts';
import type { ProtocolLiveness } from './liveness.ts';
import type { ProtocolMetrics } from './metrics.ts';
import type { ProtocolMonitor } from './monitor.ts';
import type { ProtocolNodes } from './nodes.ts';
import type { ProtocolReport } from './report.ts';
import type { ProtocolSearch } from './search.ts';
import type { ProtocolWorkload } from './workload.ts';

/**
 * The argument of `defineProtocol`. Only `name`, `nodes` and `workload` are required. Write the
 * groups in this order: TypeScript infers the types of later groups from the earlier ones.
 */
export interface ProtocolOptions<
  Options extends ConfigTable = ConfigTable,
  Config = ConfigOf<Options>,
  Monitor = unknown,
  Classes extends object = object,
> {
  /** The name that scenarios use in `protocol:`. */
  readonly name: string;
  /** The keys that a scenario may set under `config:`. By default there are none. */
  readonly config?: ProtocolConfig<Options, Config>;
  /** The object that observes all nodes of a run. By default there is none. */
  readonly monitor?: ProtocolMonitor<NoInfer<Config>, Monitor>;
  /** The servers and clients. */
  readonly nodes: ProtocolNodes<NoInfer<Config>, NoInfer<Monitor>, Classes>;
  /** The operations that the clients perform. */
  readonly workload: ProtocolWorkload<NoInfer<Config>>;
  /** The safety properties. By default a run checks only that no node throws. */
  readonly checks?: ProtocolChecks<NoInfer<Config>, NoInfer<Monitor>>;
  /** The recovery required after the faults end. By default, every client's reads must succeed. */
  readonly liveness?: ProtocolLiveness<NoInfer<Config>, NoInfer<Monitor>>;
  /** The numbers that a run measures. */
  readonly metrics?: ProtocolMetrics<NoInfer<Monitor>>;
  /** Deliberate bugs that show that the checks can fail. */
  readonly bugs?: ProtocolBugs<NoInfer<Classes>>;
  /** Controls how reports show the nodes. By default they show the public fields. */
  readonly report?: ProtocolReport<NoInfer<Monitor>>;
  /** Hints for `fuzz`, `shrink` and `explore`. */
  readonly search?: ProtocolSearch<NoInfer<Config>, NoInfer<Monitor>>;
}

export type AnyProtocolOptions = ProtocolOptions<ConfigTable, unknown>;
