import type { NodeActivity } from '../runtime/index.ts';
import { findEndpoint } from '../servers/index.ts';
import type { NodeHost } from '../../sim/index.ts';

/** A shorter pause between two statements does not mean that the program is done. */
const MIN_PAUSE_US = 50_000;
/** A program that polls its database, or waits for a lock, is never done. */
const MAX_WAIT_US = 10_000_000;

/**
 * Detects a program that listens while it still creates its tables, as one does that calls
 * `sequelize.sync()` without awaiting it. Outside a simulation, it is done before anyone calls it.
 */
export class DatabaseSetup {
  readonly #activity: NodeActivity;
  #listeningUs: number | null = null;
  #lastBusyUs = -Infinity;

  constructor(activity: NodeActivity) {
    this.#activity = activity;
  }

  /** Call this after every event, from the moment that the program listens. */
  isRunning(): boolean {
    const { machine, connections } = this.#activity;
    const { nowUs, hosts } = machine.host.simulation;
    this.#listeningUs ??= nowUs;
    if (nowUs - this.#listeningUs >= MAX_WAIT_US || !hosts.some(isSqlServer)) return false;
    const open = new Set(machine.outgoingConnections);
    const isBusy = connections.some(
      ({ end, hasReply }) => !hasReply && open.has(end) && isSqlServer(hosts[end.peer]),
    );
    if (isBusy) this.#lastBusyUs = nowUs;
    // The first connection does not exist until its host name is resolved.
    return nowUs - this.#lastBusyUs < MIN_PAUSE_US || this.#activity.hasPendingLookup();
  }
}

function isSqlServer(host: NodeHost | undefined): boolean {
  const kind = host && findEndpoint(host)?.kind;
  return kind === 'postgres' || kind === 'mysql';
}
