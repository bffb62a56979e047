import { meaningsOf } from '../../kit/config/config-table.ts';
import { storeMisfit } from '../../kit/operation-values.ts';
import type { ProtocolDefinition } from '../../kit/protocol.ts';
import { bugs, classesFor } from './bugs.ts';
import { campaign } from './campaign.ts';
import { configTable, parseConfig, type PaxosConfig } from './config.ts';
import { PaxosMonitor } from './ghost/monitor.ts';
import { invariants } from './invariants.ts';
import { messageTypes } from './messages.ts';
import { quorumCommits } from './quorum-commits.ts';
import { recovery } from './recovery.ts';
import { lane, view } from './view.ts';

/** Multi-Paxos (Lamport, Paxos Made Simple, 2001) with a replicated key-value store on top. */
export const multiPaxos: ProtocolDefinition<PaxosConfig, PaxosMonitor> = {
  name: 'multi-paxos',
  parseConfig,
  createMonitor: (servers, config, nameOf, report, nowUs) =>
    new PaxosMonitor(servers, config, nameOf, report, nowUs),
  recovery,
  unfinished: (monitor) => monitor.unfinished(),
  onPhase: (monitor, phase) => {
    monitor.phase(phase);
  },
  onNodeChange: (monitor, node, change) => {
    if (change === 'crash') monitor.crashed(node);
  },
  witness: (monitor) => monitor.witness.verdict(),
  createServer: ({ env, config, servers, monitor, bug }) =>
    new (classesFor(bug).server)(env, config, servers, monitor),
  createClient: (context) => new (classesFor(context.bug ?? null).client)(context),
  view,
  lane,
  invariants,
  bugs,
  model: 'kv',
  operations: ['read', 'write', 'cas', 'append', 'delete', 'add'],
  unfitValue: storeMisfit,
  messageTypes,
  marks: ['leader', 'candidate', 'follower'],
  configKeys: meaningsOf(configTable),
  configTable,
  campaign,
  core: {
    suffices: (_config, servers, core) =>
      servers.filter((id) => core.includes(id)).length > servers.length >> 1,
    // It hears no leader, and its next ballot stops each.
    disturbed: () => true,
    commits: quorumCommits,
  },
  monitorMemory: {
    ignored: ['#config', '#recovery'],
    learned: (monitor) => monitor.acknowledgedSlot(),
  },
};
