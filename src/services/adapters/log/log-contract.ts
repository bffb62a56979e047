import type { Contract } from '../contract.ts';
import { ELECTION_FOCUSES, readReplicaLane, LEADER_TEXTS, REPLICA_VIEW } from '../leaders.ts';
import type { AdapterSettings } from '../options.ts';
import { createRetryingClient } from '../retries.ts';
import { LOG_INVARIANTS, LogMonitor } from './log-monitor.ts';
import { startLogServer } from './log-server.ts';

const MIX = { read: 4, write: 2, cas: 1, append: 1, delete: 1 };
/** Several elections in a row may split the vote or lose messages. */
const RECOVERY_TIMEOUTS = 30;

/** A replicated log. The suite builds a key-value store on it. */
export function createLogContract({ quorum }: AdapterSettings): Contract<LogMonitor> {
  return {
    mix: MIX,
    quorum: 'majority',
    durationInTimeouts: 15,
    startServer: startLogServer,
    startClient: (node) =>
      Promise.resolve(
        createRetryingClient(node, {
          attempt: (server, request) => node.transport.request(server, request),
          isRepeatable: () => true,
          attemptMs: node.timeoutMs,
        }),
      ),
    monitor: {
      create: (context) => new LogMonitor(context),
      onNodeChange: (monitor, node, change) => {
        if (change === 'crash') monitor.onCrash(node);
      },
      onPhase: (monitor) => {
        monitor.isHealed = true;
      },
    },
    workload: {
      operations: Object.keys(MIX),
      createFinalWrite: ({ generate }) => generate(['write']),
    },
    checks: {
      model: 'kv',
      invariants: LOG_INVARIANTS,
      listSkipped: (_config, monitor) => monitor.listSkipped(),
    },
    liveness: {
      recovery: ({ timeoutUs }, { servers, keys }) => [
        { name: 'timeout', us: timeoutUs, times: RECOVERY_TIMEOUTS + servers * keys },
      ],
      listPending: (monitor) => monitor.listPending(),
      listLagging: (monitor) => monitor.listLagging(),
      countBacklog: (monitor) => monitor.countBacklog(),
    },
    report: {
      view: REPLICA_VIEW,
      createLaneReader: () => readReplicaLane,
      markTexts: LEADER_TEXTS,
    },
    search: {
      campaign: { variants: [], focuses: ELECTION_FOCUSES, leaderMark: 'leader' },
      goals: [
        {
          name: 'commit through a second server',
          isReached: ({ responders }) => responders.size > 1,
          appliesTo: ({ replicas }) => quorum !== 'all' && replicas.size > 1,
          minRuns: 50,
        },
      ],
    },
  };
}
