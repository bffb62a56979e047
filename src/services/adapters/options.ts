import type { Model, ModelName } from '../../checker/index.ts';
import type { RestartPolicy } from '../project/index.ts';
import type { ProtocolWorkload } from '../../protocols/index.ts';
import type { HttpClient } from '../../services/runtime/index.ts';
import type { AdminKind } from '../../sim/index.ts';
import type { Assumption } from '../../protocols/index.ts';

/** The kind of system that an adapter presents. */
export type ContractName = 'log' | 'store' | 'lock' | 'transactions';

/** The isolation of an audit from the transfers that run beside it. */
export type Isolation = 'none' | 'snapshot' | 'strict-serializable';

/** The workloads of Maelstrom that splitbrain runs. */
export type MaelstromWorkload = 'lin-kv' | 'broadcast' | 'g-set' | 'g-counter';

/** Describes a node that speaks Maelstrom's protocol on stdin and stdout. */
export interface MaelstromOptions {
  readonly workload: MaelstromWorkload;
  /** Whether the node keeps its state in files. It then gets crashes, power losses and disk faults. */
  readonly keepsState?: boolean;
  /**
   * `all` adds duplicated messages and clock faults. `partitions` allows nothing but partitions.
   * @defaultValue Partitions, lost and late messages, and pauses.
   */
  readonly faults?: 'partitions' | 'all';
}

/** The option `adapter` of `simulation()`, which puts your own code under a standard suite. */
export interface AdapterOptions {
  readonly contract: ContractName;
  /** The adapter's file: relative to the working directory, or a `file:` URL. */
  readonly entry: string | URL;
  /**
   * The longest election timeout, lease or transaction timeout of the code, such as `'300ms'`. The
   * length of a run, its faults, the retries and the liveness bound are scaled to it.
   */
  readonly timeout: string;
  /** The conditions that the code relies on. The summary names the faults that they leave out. */
  readonly assumes?: readonly Assumption[];
  /**
   * The restart policy of the servers and clients, as for a service. By default, a process may end
   * only after a disk error.
   */
  readonly restart?: RestartPolicy;
  /** The number of servers that run the export `server`. By default each seed chooses 3 to 5. */
  readonly servers?: number;
  /**
   * The servers that the code needs to serve its clients. With `majority`, some runs leave the others
   * faulty for good.
   * @defaultValue `majority` for `log` and an election among peers, and otherwise `all`.
   */
  readonly quorum?: 'majority' | 'all';
  /**
   * For `log` and `store`: the operations that the servers offer. The suite injects them as faults,
   * and requires each to work after the heal.
   */
  readonly admin?: readonly AdminKind[];
  /**
   * The number of `setInterval` timers that an idle process may have added since its start.
   * @defaultValue 4, and 2 for each server, and 1 for each key.
   */
  readonly maxIntervals?: number;
  /**
   * For `lock`: whether an undisturbed holder must keep its lock for three times `timeout`.
   * @defaultValue True in a run in which the library renews a lock.
   */
  readonly renews?: boolean;
  /** For an election among peers: false if leaders may overlap for a while, as in the bully algorithm. */
  readonly exclusive?: boolean;
  /**
   * For `store`: the operation that must succeed after the faults, whatever the state.
   * @defaultValue The writes of a built-in model.
   */
  readonly finalWrite?: string;
  /**
   * For `store`, below `linearizable`: whether a client has a separate session with each server
   * (`sticky`), or keeps its session when it changes servers (`roaming`).
   * @defaultValue `roaming` with the export `client`. Otherwise `sticky`, except after `refuse()`.
   */
  readonly sessions?: 'sticky' | 'roaming';
  /** For `transactions`, where it is required. */
  readonly isolation?: Isolation;
  /** For `store`: generates the argument of an operation. By default, arguments are numbers. */
  readonly generateValue?: ProtocolWorkload['generateValue'];
  /** For `store`: `entry` is a Maelstrom node, in JavaScript or in Go compiled to WebAssembly. */
  readonly maelstrom?: MaelstromOptions;
  /** The environment variables of the adapter's processes. */
  readonly env?: Readonly<Record<string, string>>;
}

/** The validated options, with the parts of the simulation that a contract depends on. @internal */
export interface AdapterSettings extends AdapterOptions {
  /** An absolute path. */
  readonly entry: string;
  /** The nodes of `services`, without jobs. */
  readonly serviceNodes: readonly string[];
  /** Those of them that run the user's own programs. */
  readonly programNodes: readonly string[];
  readonly model: ModelName | Model | null | undefined;
  readonly workload: {
    readonly keys?: number | undefined;
    readonly keyNames?: readonly string[] | undefined;
    readonly values?: number | 'unique' | undefined;
  };
  /** Whether the simulation sets the liveness bound. */
  readonly hasOwnBound?: boolean;
  /** The operations of `workload.mix`, if the simulation sets it. */
  readonly operations: readonly string[] | undefined;
}

/** The members that the argument of every adapter's `server` and `client` function has. */
export interface AdapterContext {
  /** The host name of this node. */
  readonly name: string;
  /** The host names of the nodes that run `server`, or else those of the services. */
  readonly servers: readonly string[];
  /** A directory on this node's simulated disk, which outlasts restarts. */
  readonly directory: string;
  /** The option `timeout`. */
  readonly timeoutMs: number;
  readonly http: HttpClient;
}

/** The transport that servers may use in place of sockets. */
export interface AdapterTransport {
  /**
   * Sends a copy of a message to the `receive` function of another server. It may be lost, delayed
   * or duplicated.
   * @param type The name for traces and triggers. Defaults to the message's `type`.
   */
  readonly send: (to: string, message: unknown, type?: string) => void;
}
