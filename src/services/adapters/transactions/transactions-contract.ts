// Overview: The contract `transactions`. bank-client.ts performs transfers and audits, bank-calls.ts
// passes them to the adapter, and bank-monitor.ts checks the results. A coordinator without accounts
// of its own reaches those of ledger.ts through participants.ts.

import { loadCommit } from '../../../protocols/catalogue.ts';
import { keyName } from '../../../protocols/index.ts';
import type { AdapterNode } from '../adapter-node.ts';
import type { Contract } from '../contract.ts';
import { LEADER_TEXTS, REPLICA_VIEW } from '../leaders.ts';
import type { AdapterSettings } from '../options.ts';
import { hasServerNodes, runsOnClients } from '../store/operations.ts';
import { startBankServer, startOwnClient, type Attempt } from './bank-calls.ts';
import { ATTEMPT_TIMEOUTS, BankClient } from './bank-client.ts';
import { BANK_INVARIANTS, BankMonitor, CLEAN_INSPECTIONS } from './bank-monitor.ts';
import { INITIAL_BALANCE } from './ledger.ts';

const DEFAULT_ACCOUNTS = 3;
/** Retries and TCP connections can back off for as long as the longest fault has lasted. */
const RECOVERY_TIMEOUTS = 40;
const MIN_GOAL_TRANSFERS = 10;

const hasEnoughTransfers = (monitor: BankMonitor): boolean =>
  monitor.countTransfers() >= MIN_GOAL_TRANSFERS;

export function createTransactionsContract(settings: AdapterSettings): Contract<BankMonitor> {
  const { bankModel, bankWorkload, createFinalTransfer } = loadCommit();
  const isolation = settings.isolation!;
  const { keys = DEFAULT_ACCOUNTS, keyNames } = settings.workload;
  const accounts = keyNames ?? Array.from({ length: keys }, (_, index) => keyName(index));
  if (accounts.length < 2)
    throw new TypeError('workload: a transfer needs two accounts. Set `keys` to 2 or more.');
  return {
    mix: { transfer: 3, audit: 1 },
    fixedWorkload: { keys: accounts.length },
    durationInTimeouts: 15,
    ...(hasServerNodes(settings) && {
      startServer: (node: AdapterNode<BankMonitor>) => startBankServer(node, accounts),
    }),
    startClient: async (node) => {
      const hasCoordinators = await node.hasExport('coordinator');
      if (settings.quorum === 'majority' && hasCoordinators)
        node.reject(
          "it exports `coordinator`, and each of the suite's accounts is on one server",
          'Remove `adapter.quorum`',
        );
      const attempt: Attempt = (await runsOnClients(node, settings, ['server', 'coordinator']))
        ? await startOwnClient(node, accounts)
        : (server, request) => node.transport.request(server, request);
      return new BankClient(node, attempt, hasCoordinators).perform;
    },
    monitor: {
      create: (context) => new BankMonitor(context, isolation),
      onPhase: (monitor) => {
        monitor.isHealed = true;
      },
    },
    workload: {
      ...bankWorkload,
      operations: ['transfer', 'audit', 'read'],
      readOnlyOperations: ['audit', 'read'],
      createFinalWrite: (context) => createFinalTransfer(context, accounts),
      generateValue: (f, key, _keys, stream) =>
        f === 'audit' ? accounts : bankWorkload.generateValue!(f, key, accounts, stream),
    },
    checks: {
      model: bankModel,
      initial: () => ({ balance: INITIAL_BALANCE, stock: INITIAL_BALANCE }),
      consistency: () => (isolation === 'strict-serializable' ? ['linearizable'] : []),
      invariants: BANK_INVARIANTS,
      listSkipped: (_config, monitor) => monitor.listSkipped(),
    },
    liveness: {
      recovery: ({ timeoutUs }, { servers }) => [
        {
          name: 'timeout',
          us: timeoutUs,
          times:
            RECOVERY_TIMEOUTS + ATTEMPT_TIMEOUTS * (servers * accounts.length + CLEAN_INSPECTIONS),
        },
      ],
      listPending: (monitor) => monitor.listPending(),
      countBacklog: (monitor) => monitor.countBacklog(),
    },
    report: { view: REPLICA_VIEW, createLaneReader: () => () => null, markTexts: LEADER_TEXTS },
    search: {
      goals: [
        {
          name: 'committed transfer',
          appliesTo: hasEnoughTransfers,
          isReached: (monitor) => monitor.hasOutcome('ok'),
        },
        {
          name: 'failed or interrupted transfer',
          appliesTo: hasEnoughTransfers,
          isReached: (monitor) => monitor.hasOutcome('fail') || monitor.hasOutcome('info'),
        },
      ],
    },
  };
}
