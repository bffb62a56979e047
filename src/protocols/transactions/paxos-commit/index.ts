import { bankWorkload } from '../common/bank-workload.ts';
import { monitoring } from '../two-phase/index.ts';
import { meaningsOf } from '../../kit/config/config-table.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { PaxosClient } from './client.ts';
import { configTable, parseConfig, type PaxosConfig } from './config.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { PaxosMonitor } from './monitor.ts';
import { createNode } from './node.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Paxos Commit: two-phase commit whose decisions F+1 of 2F+1 acceptors remember (Gray & Lamport 2006). */
export const paxosCommit: ProtocolDefinition<PaxosConfig, PaxosMonitor> = {
  name: 'paxos-commit',
  parseConfig,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new PaxosMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  ...monitoring,
  createServer: (context) => createNode(context, classesFor(context.bug)),
  createClient: (context) => new PaxosClient(context),
  view,
  lane,
  invariants,
  bugs,
  ...bankWorkload,
  looks: ['read'],
  messageTypes,
  marks: ['voting', 'prepared', 'takeover', 'decided', 'alert'],
  configKeys: meaningsOf(configTable),
  configTable,
};
