// Overview: An adapter lets a suite test ordinary Node.js code. It is a small file that runs in
// each simulated process. A contract says which functions that file exports, and owns the clients,
// the retries and the checks around them. adapter-node.ts runs one process, catalogue.ts lists the
// contracts, and define/adapter-simulation.ts makes a simulation of them.

import type {
  ConfigTable,
  FinalWriteContext,
  OperationRequest,
  Outcome,
  ProtocolOptions,
} from '../../protocols/index.ts';
import type { ValueRules } from '../../scenario/model/subject.ts';
import type { ScenarioFile } from '../../scenario/spec/schema.ts';
import type { AdapterNode } from './adapter-node.ts';
import type { ChoiceRecord } from './choices.ts';
import type { AdapterSettings } from './options.ts';

export interface AdapterConfig {
  /** The election timeout, lease or transaction timeout, to which the suite scales all its times. */
  readonly timeoutUs: number;
}

/** An operation of the workload, or with `final`, a write that must succeed after the faults. */
export interface AdapterOperation extends OperationRequest {
  readonly final?: FinalWriteContext['position'];
  readonly choices?: ChoiceRecord | undefined;
}

/** Performs one operation of the workload. It must end within a bounded time, and never reject. */
export type Perform = (operation: AdapterOperation) => Promise<Outcome>;

/** One contract, applied to one adapter. Its groups are those of `defineProtocol`. */
export interface Contract<Monitor = unknown> extends Omit<
  ProtocolOptions<ConfigTable, AdapterConfig, Monitor>,
  'name' | 'config' | 'nodes' | 'bugs'
> {
  /** The default weights of the operations. */
  readonly mix: Readonly<Record<string, number>>;
  /** Defaults of the workload that the suite must not vary. */
  readonly fixedWorkload?: Partial<NonNullable<ScenarioFile['workload']>>;
  /** The same for the links, the number of clients, and the servers. */
  readonly fixedNetwork?: ScenarioFile['network'];
  readonly fixedClients?: number;
  readonly serverNames?: readonly string[];
  readonly valueRules?: ValueRules;
  /** Stands in for the exports of the adapter's file. `open` runs a file as the main module. */
  createExports?(node: AdapterNode, open: (file: string) => unknown): Record<string, unknown>;
  /** Replaces {@link ContractEntry.choices}. */
  readonly choices?: readonly string[];
  /** The default of the option `quorum`, if it is not `all`. */
  readonly quorum?: 'majority';
  /** Whether only the final reads can show that the replicas have caught up. */
  readonly readsMustAgree?: true;
  /** The default length of the fault phase, in timeouts. */
  readonly durationInTimeouts: number;
  /** Runs on the servers n1, n2 and so on. If it is missing, the services are the only servers. */
  startServer?(node: AdapterNode<Monitor>): Promise<void>;
  /** If it rejects, the waiting operation fails, and the next one calls it again. */
  startClient(node: AdapterNode<Monitor>): Promise<Perform>;
}

export interface ContractEntry {
  /** The standard suites whose names select this contract. */
  readonly suites: readonly string[];
  /** The keys that the `choices` of a step may have. */
  readonly choices: readonly string[];
  /** @throws TypeError if the settings do not fit the contract. */
  create(settings: AdapterSettings): Contract;
}
