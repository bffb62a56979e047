import { defineProtocol } from '../kit/define-protocol.ts';
import { storeMisfit } from '../kit/operation-values.ts';
import type { ProtocolDefinition } from '../kit/protocol.ts';
import { bugs } from './bugs.ts';
import { configTable, expandSystem, resolveConfig, unfit, type StoreConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { clientMessageTypes } from './messages.ts';
import { METRICS, series, type StoreMonitor } from './monitor.ts';
import { CORRECT, createMonitor, createServer } from './node.ts';
import { chainMessageTypes } from './chain/messages.ts';
import { replicaMessageTypes } from './primary/messages.ts';
import { quorumMessageTypes } from './quorum/messages.ts';
import { regionMessageTypes } from './regions/messages.ts';
import { promises } from './promises.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** A store that keeps copies of its data, by the rules of the system that one wants to understand. */
export const replication: ProtocolDefinition<StoreConfig, StoreMonitor> = defineProtocol({
  name: 'replication',
  config: { options: configTable, expand: expandSystem, resolve: resolveConfig },
  monitor: {
    create: createMonitor,
    onEnd: (monitor) => {
      monitor.ended();
    },
  },
  nodes: {
    classes: CORRECT,
    createServer,
    createClient: (context, classes) => new classes.client(context),
    messageTypes: [
      ...clientMessageTypes,
      ...replicaMessageTypes,
      ...quorumMessageTypes,
      ...regionMessageTypes,
      ...chainMessageTypes,
    ],
    marks: ['chain', 'primary', 'discarded', 'asynchronous', 'synchronous'],
  },
  workload: {
    operations: ['read', 'write', 'cas', 'append', 'delete', 'add'],
    validateOperation: unfit,
    validateValue: storeMisfit,
  },
  checks: {
    model: 'kv',
    consistency: promises,
    invariants,
    findExemption: (monitor, property) => monitor.excuse(property),
    listSkipped: ({ writes, antiEntropyUs }) =>
      writes === 'quorum' && antiEntropyUs === 0
        ? [
            {
              property: 'copies-agree',
              reason:
                'copies that missed a write are never compared with the others (antiEntropy: 0s)',
            },
          ]
        : [],
  },
  liveness: { recovery, listPending: (monitor) => monitor.unfinished() },
  metrics: { definitions: METRICS, measure: (monitor) => monitor.measure(), series },
  bugs: { planted: bugs },
  report: {
    product: {
      says: 'a store of keys and values that keeps copies, by the rules of many products',
      lacks:
        'tables, and transactions over several keys; several servers for the master of a chain; Merkle trees: copies that are compared send all versions',
    },
    view,
    createLaneReader: lane,
  },
  search: { monitorState: { ignored: ['config', '#config', '#windows'] } },
});
