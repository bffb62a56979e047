import { History } from '../../history/index.ts';
import type { Scenario } from '../model/scenario.ts';

/** Returns the nodes that can record operations, in the order of their first process numbers. */
export function listRecordingNodes({ subject, servers, clients }: Scenario): readonly string[] {
  return subject.selfDriven ? [...clients, ...servers] : clients;
}

/**
 * Returns the client that a process number belongs to. Client i starts as process i, and adds
 * `clients.length` for each further session.
 */
export function getClientName(process: number | string, clients: readonly string[]): string {
  const name = typeof process === 'number' ? clients[process % clients.length] : undefined;
  return name ?? String(process);
}

/** Returns the history with client names in place of process numbers, for readable explanations. */
export function withClientNames(history: History, clients: readonly string[]): History {
  const { columns, dialect } = history;
  const processes = columns.processes.map((process) => getClientName(process, clients));
  return new History({ ...columns, processes }, dialect);
}
