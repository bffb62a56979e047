// The contract `store` for a program that speaks Maelstrom's protocol, which needs no adapter file.

import type { ServerView } from '../../../protocols/index.ts';
import { NEMESIS_KINDS, selectFaults, type NemesisKind } from '../../../sim/index.ts';
import { omit } from '../../../util/index.ts';
import { getKernel } from '../../lifecycle/service-runtime.ts';
import type { AdapterNode } from '../adapter-node.ts';
import { listExcludedFaults } from '../../../protocols/index.ts';
import type { Contract } from '../contract.ts';
import { startReplica, type ReplicaContext } from '../leaders.ts';
import type { AdapterSettings, MaelstromOptions } from '../options.ts';
import { createRetryingClient } from '../retries.ts';
import { ATTEMPT_TIMEOUTS, createStoreContract } from '../store/store-contract.ts';
import { ERROR_CODES, MaelstromMonitor } from './error-codes.ts';
import { startGoProgram } from './go-program.ts';
import { createAdminOperations } from './maelstrom-admin.ts';
import { connectClient } from './maelstrom-client.ts';
import { MaelstromServer, SETUP_TIMEOUT_MS } from './maelstrom-server.ts';
import { readProgramFile } from './program-file.ts';
import { expectsMissingKey, nameNodes, WORKLOADS } from './protocol.ts';

/** These nodes have no roles, and their state is hidden. */
const PLAIN_VIEW: ServerView = { role: () => 'up', rank: () => 0, describe: () => 'up' };
const NO_LEADER_HINT = 'no node wrote "splitbrain: leader TERM" to stderr';
const UNTESTED_RESTARTS =
  'a node calls fsync, but never crashed or lost power. Set `maelstrom.keepsState` to true, or to false if it does not recover from its files.';

/** @throws TypeError if the program cannot run. */
export function createMaelstromContract(settings: AdapterSettings): Contract<MaelstromMonitor> {
  const { entry, quorum } = settings;
  const options = settings.maelstrom!;
  const { model, mix } = WORKLOADS[options.workload];
  const isEventual = model !== 'kv';
  const serverNames = nameNodes(settings.servers ?? (isEventual ? 5 : 3));
  const build = readProgramFile(entry);
  const store = createStoreContract({
    ...settings,
    model,
    operations: settings.operations ?? Object.keys(mix),
  });
  const staysWithNode = isEventual && quorum !== 'majority';
  const keys = settings.workload.keys ?? (isEventual ? 1 : 2);
  return {
    ...store,
    mix,
    serverNames,
    // Zero is false in JavaScript, and in Go the value of a missing field or key.
    valueRules: { first: 0, expectedIfUnseen: 0, addsElements: true },
    monitor: { create: (context) => new MaelstromMonitor(context) },
    // Only the last read at each node shows that it has caught up.
    ...(isEventual && {
      fixedClients: serverNames.length,
      report: { view: PLAIN_VIEW, createLaneReader: () => () => null },
    }),
    ...(options.faults !== 'all' && { fixedNetwork: { loss: '0%', duplicate: '0%' } }),
    fixedWorkload: {
      keys,
      keyNames: Array.from({ length: keys }, (_, key) => `k${key}`),
      mix,
      // Such a node replies at once, and each write becomes many messages.
      ...(isEventual && { think: ['1ms', settings.timeout] }),
    },
    checks: {
      ...store.checks,
      model,
      invariants: [...store.checks!.invariants!, ERROR_CODES],
      listSkipped: (_config, monitor) => [
        ...monitor.listSkipped().map((skipped) => ({ ...skipped, reason: NO_LEADER_HINT })),
        ...monitor.listSkippedCodes(),
      ],
      ...(isEventual && { invariants: [], listSkipped: () => [] }),
    },
    workload: {
      ...omit(store.workload, 'generateValue'),
      ...(options.workload === 'g-counter' && {
        generateValue: (f, _key, _keys, random) => (f === 'read' ? null : random.below(5)),
      }),
      createFinalWrite: (context) => {
        const write = store.workload.createFinalWrite!(context);
        return write !== null && expectsMissingKey(write) ? context.generate(['write']) : write;
      },
    },
    liveness: {
      // Maelstrom allows this long for `init`, and for the nodes to converge.
      recovery: (...args) => [
        ...store.liveness!.recovery!(...args),
        { name: "Maelstrom's wait", us: 1_000 * SETUP_TIMEOUT_MS, times: 1 },
      ],
    },
    search: { fatalFaults: () => listUnexpectedFaults(options, serverNames.length) },
    createExports: (node, open) => ({
      server: (context: ReplicaContext) => {
        const server = new MaelstromServer(node, context, options, () =>
          build === null ? startScript(node, entry, open) : startGoProgram(node, build, open),
        );
        return Object.assign(server, createAdminOperations(node, server, settings.admin));
      },
    }),
    startServer: async (node) => {
      if (options.keepsState === undefined && !isStateless(settings))
        getKernel(node.env).files.onSync = () => {
          node.markUntested(UNTESTED_RESTARTS);
        };
      await startReplica(node, { term: null }, {}, []);
    },
    startClient: (node) =>
      Promise.resolve(
        createRetryingClient(node, {
          attempt: connectClient(node, options.workload),
          checksRefusals: 'all',
          isRepeatable: () => false,
          attemptMs: ATTEMPT_TIMEOUTS * node.timeoutMs,
          ...(staysWithNode && { servers: [findOwnNode(node)] }),
        }),
      ),
  };
}

/** Goes by the client's name, which stays when shrinking removes other clients. */
function findOwnNode({ env, context: { servers } }: AdapterNode): string {
  const number = /[1-9]\d*$/.exec(env.name)?.[0] ?? env.id + 1;
  return servers[(Number(number) - 1) % servers.length]!;
}

function isStateless({ assumes = [] }: AdapterSettings): boolean {
  return assumes.includes('keeps no state on disk') || assumes.includes('servers do not crash');
}

function listUnexpectedFaults(
  { keepsState, faults }: MaelstromOptions,
  servers: number,
): NemesisKind[] {
  const restarts = listExcludedFaults(['keeps no state on disk']);
  const others = {
    all: selectFaults(['!needs-sockets']),
    partitions: selectFaults(['cuts-links', 'hits-servers', '!cuts-one-way']),
    // Maelstrom's network may lose or delay any message, but never copies one.
    default: selectFaults(
      ...(
        ['cuts-links', 'drops-messages', 'delays-messages', 'holds-messages', 'pauses'] as const
      ).map(
        (trait) =>
          [trait, 'hits-servers', '!duplicates-messages', '!needs-sockets', '!restarts'] as const,
      ),
    ),
  }[faults ?? (servers > 1 ? 'default' : 'partitions')];
  return NEMESIS_KINDS.filter((kind) =>
    restarts.includes(kind) ? keepsState !== true : !others.includes(kind),
  );
}

function startScript(
  node: AdapterNode,
  entry: string,
  open: (file: string) => unknown,
): (text: string) => void {
  const { program } = node;
  const stdin = program.openStdin(() =>
    node.reject(
      'it reads stdin with node:fs, as in readSync(0). Blocking and direct reads of stdin are not supported',
      'Read `process.stdin` instead, for example with node:readline',
    ),
  );
  program.process.argv[1] = program.paths.toSimulated(entry);
  // A module that reads stdin with a top-level await never finishes loading.
  void open(entry);
  return (text) => {
    program.process.nextTick(() => stdin.write(text));
  };
}
