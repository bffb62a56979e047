import { hasTrait, type NodeId } from '../../sim/index.ts';
import type { Exemption } from '../kit/exemption.ts';
import type { MonitorContext } from '../kit/protocol.ts';

/** A restart after faults that can cost a replica its unsynced writes. */
export interface Restart {
  readonly replica: NodeId;
  readonly atUs: number;
  readonly faults: NonNullable<Exemption['faults']>;
}

/** Finds the faults behind each restart. An earlier power loss explains no later loss of data. */
export class Restarts {
  readonly #context: MonitorContext;
  readonly #startedUs = new Map<NodeId, number>();

  constructor(context: MonitorContext) {
    this.#context = context;
  }

  /**
   * Returns null unless such a fault has hit the replica since its previous start. No setting
   * explains what a lost or damaged disk takes.
   * @param isBuffered Whether the process holds writes back from the disk, so that a kill loses them.
   */
  record(replica: NodeId, isBuffered = false): Restart | null {
    const { injected, nowUs } = this.#context;
    const sinceUs = this.#startedUs.get(replica);
    const atUs = nowUs();
    this.#startedUs.set(replica, atUs);
    if (sinceUs === undefined || injected === undefined) return null;
    const faults = injected
      .list({
        traits: isBuffered ? ['loses-unsynced-data', 'restarts'] : ['loses-unsynced-data'],
        nodes: [replica],
        sinceUs,
      })
      .filter(({ kind }) => !hasTrait(kind, 'loses-synced-data'));
    return faults.length === 0 ? null : { replica, atUs, faults };
  }
}
