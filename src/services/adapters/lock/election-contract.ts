import { parseDurationUs } from '../../../scenario/spec/units.ts';
import type { Contract } from '../contract.ts';
import { ELECTION_FOCUSES, readReplicaLane, LEADER_TEXTS, REPLICA_VIEW } from '../leaders.ts';
import type { AdapterSettings } from '../options.ts';
import { createRetryingClient } from '../retries.ts';
import { ELECTION_INVARIANTS, ElectionMonitor } from './election-monitor.ts';
import { startElectionServer } from './election-server.ts';

/** A TCP connection can back off for as long as the faults have lasted, and votes can split. */
const RECOVERY_TIMEOUTS = 45;

/** The contract `lock` without a lock server: the servers elect one of themselves. */
export function createElectionContract(settings: AdapterSettings): Contract<ElectionMonitor> {
  const { timeout, exclusive, renews, model, quorum, servers } = settings;
  if (renews !== undefined || model !== undefined)
    throw new TypeError(
      '`adapter.renews` and `model` do not apply to an election among peers: remove them, or add a lock server to `services`',
    );
  const timeoutUs = parseDurationUs(timeout);
  return {
    choices: ['server'],
    mix: { task: 1 },
    // The clients only show that there is a leader, so more load would find nothing more.
    fixedWorkload: { keys: 1, think: ['1ms', `${Math.ceil(timeoutUs / 1_000)}ms`] },
    quorum: 'majority',
    durationInTimeouts: 15,
    startServer: (node) => startElectionServer(node, exclusive === true),
    startClient: (node) =>
      Promise.resolve(
        createRetryingClient(node, {
          attempt: (server, request) => node.transport.request(server, request),
          isRepeatable: () => true,
          attemptMs: node.timeoutMs,
        }),
      ),
    monitor: {
      create: (context) => new ElectionMonitor(context, timeoutUs, exclusive ?? true),
      onPhase: (monitor) => {
        monitor.onHeal();
      },
      onNodeChange: (monitor, node, change) => {
        if (change === 'crash') monitor.onClaimEnd(node);
      },
    },
    workload: {
      operations: ['task', 'read'],
      operationNouns: { reads: 'reads', writes: 'tasks' },
      generateValue: () => null,
      createFinalWrite: ({ generate }) => generate(['task']),
    },
    checks: {
      model: null,
      invariants: ELECTION_INVARIANTS,
      listSkipped: (_config, monitor) => monitor.listSkipped(),
    },
    liveness: {
      recovery: (config) => [{ name: 'timeout', us: config.timeoutUs, times: RECOVERY_TIMEOUTS }],
      listPending: (monitor) => monitor.listPending(),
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
          name: 'election of a second leader',
          isReached: ({ elected }) => elected.size > 1,
          appliesTo: () => quorum !== 'all' && servers !== 1,
          minRuns: 50,
        },
      ],
    },
  };
}
