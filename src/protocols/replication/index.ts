import { meaningsOf } from '../kit/config/config-table.ts';
import { storeMisfit } from '../kit/operation-values.ts';
import type { ProtocolDefinition } from '../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { configTable, parseConfig, type StoreConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { clientMessageTypes } from './messages.ts';
import { figureRows, figures, series, type StoreMonitor } from './monitor.ts';
import { createMonitor, createServer } from './node.ts';
import { chainMessageTypes } from './chain/messages.ts';
import { replicaMessageTypes } from './primary/messages.ts';
import { quorumMessageTypes } from './quorum/messages.ts';
import { regionMessageTypes } from './regions/messages.ts';
import { promises } from './promises.ts';
import { recovery } from './recovery.ts';
import { unfit } from './unfit.ts';
import { lane, view } from './view.ts';

/** A store that keeps copies of its data, by the rules of the system that one wants to understand. */
export const replication: ProtocolDefinition<StoreConfig, StoreMonitor> = {
  name: 'replication',
  product: {
    says: 'a store of keys and values that keeps copies, by the rules of many products',
    lacks:
      'tables, and transactions over several keys; several servers for the master of a chain; Merkle trees: copies that are compared send all versions',
  },
  parseConfig,
  createMonitor,
  promises,
  recovery,
  unfinished: (monitor) => monitor.unfinished(),
  excuse: (monitor, property) => monitor.excuse(property),
  unasked: ({ writes, antiEntropyUs }) =>
    writes === 'quorum' && antiEntropyUs === 0
      ? [
          {
            property: 'copies-agree',
            reason:
              'copies that missed a write are never compared with the others (antiEntropy: 0s)',
          },
        ]
      : [],
  onEnd: (monitor) => {
    monitor.ended();
  },
  figures,
  figureTable: figureRows,
  series,
  createServer: (context) => createServer(context, classesFor(context.bug)),
  createClient: (context) => new (classesFor(context.bug ?? null).client)(context),
  view,
  lane,
  invariants,
  bugs,
  model: 'kv',
  operations: ['read', 'write', 'cas', 'append', 'delete', 'add'],
  unfit,
  unfitValue: storeMisfit,
  messageTypes: [
    ...clientMessageTypes,
    ...replicaMessageTypes,
    ...quorumMessageTypes,
    ...regionMessageTypes,
    ...chainMessageTypes,
  ],
  marks: ['chain', 'primary', 'discarded', 'asynchronous', 'synchronous'],
  configKeys: meaningsOf(configTable),
  configTable,
  monitorMemory: { ignored: ['config', '#config', '#windows'] },
};
