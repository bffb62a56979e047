import type { ProtocolDefinition } from '../protocols/kit/protocol.ts';
import { commit } from '../protocols/transactions/two-phase/index.ts';
import { etcd } from '../protocols/locks/etcd/index.ts';
import { messaging } from '../protocols/messaging/queue/index.ts';
import { multiPaxos } from '../protocols/consensus/multi-paxos/index.ts';
import { notification } from '../protocols/messaging/notification/index.ts';
import { paxosCommit } from '../protocols/transactions/paxos-commit/index.ts';
import { percolator } from '../protocols/transactions/percolator/index.ts';
import { raft } from '../protocols/consensus/raft/index.ts';
import { replication } from '../protocols/replication/index.ts';
import { saga } from '../protocols/transactions/saga/index.ts';
import { tcc } from '../protocols/transactions/tcc/index.ts';
import { tiers } from '../protocols/tiers/index.ts';
import { threePhase } from '../protocols/transactions/three-phase/index.ts';
import { redlock } from '../protocols/locks/redlock/index.ts';
import { zookeeper } from '../protocols/locks/zookeeper/index.ts';

const all: Record<string, ProtocolDefinition> = {
  [raft.name]: raft,
  [multiPaxos.name]: multiPaxos,
  [commit.name]: commit,
  [threePhase.name]: threePhase,
  [paxosCommit.name]: paxosCommit,
  [percolator.name]: percolator,
  [tcc.name]: tcc,
  [saga.name]: saga,
  [messaging.name]: messaging,
  [notification.name]: notification,
  [redlock.name]: redlock,
  [zookeeper.name]: zookeeper,
  [etcd.name]: etcd,
  [tiers.name]: tiers,
  [replication.name]: replication,
};

/** The bundled protocols, by the name that a scenario uses. */
export const PROTOCOLS: Readonly<Record<string, ProtocolDefinition>> = all;

/** The source file of each user-defined protocol, by protocol name. */
const files = new Map<string, string>();

/** Registers a user-defined protocol in this thread. Returns false if its name is taken. */
export function addProtocol(protocol: ProtocolDefinition, file: string): boolean {
  if (Object.hasOwn(all, protocol.name)) return false;
  all[protocol.name] = protocol;
  files.set(protocol.name, file);
  return true;
}

/** Returns true for an unmodified built-in protocol. */
export function isBuiltIn(protocol: ProtocolDefinition): boolean {
  return PROTOCOLS[protocol.name] === protocol && !files.has(protocol.name);
}

/** Returns the file that a protocol was loaded from, or null for a built-in one. */
export function getProtocolFile(name: string): string | null {
  return files.get(name) ?? null;
}

/** Absolute paths of the scenario files whose `protocolFile` leads to the code that is loaded. */
const selfContained = new Set<string>();

export function markSelfContained(scenarioFile: string): void {
  selfContained.add(scenarioFile);
}

/** Returns true if a command can find the scenario file's protocol without `--protocol`. */
export function isSelfContained(scenarioFile: string): boolean {
  return selfContained.has(scenarioFile);
}
