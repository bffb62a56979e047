import { CampaignError } from '../campaign/seeds.ts';

/**
 * The limits on one explored path. These are SandTable's bounds (Tang et al., EuroSys 2024), plus
 * message duplication.
 */
export interface Bounds {
  /** Maximum number of operations, for all clients together. */
  readonly requests: number;
  /** Maximum number of timers and waits that expire on servers and on user-defined nodes. */
  readonly timeouts: number;
  /** Maximum number of timers that expire on clients, such as request timeouts and retry delays. */
  readonly clientTimeouts: number;
  /** Maximum number of killed server processes. Each may restart. */
  readonly crashes: number;
  /** Maximum number of power losses, which discard unsynced writes. */
  readonly powerLosses: number;
  /** Maximum number of dropped messages. Even with 0, a message may stay undelivered forever. */
  readonly drops: number;
  /** Maximum number of deliveries that leave the message in flight, to be delivered again. */
  readonly duplicates: number;
  /** Maximum number of messages in flight. A state with more is not expanded. */
  readonly messages: number;
  /** Maximum number of steps in a path. */
  readonly depth: number;
  /**
   * With 1, the completion of each fsync is a separate step. With 0, fsyncs complete immediately.
   */
  readonly syncs: 0 | 1;
  /** With 1, states that differ only by a permutation of the servers count as one. */
  readonly symmetry: 0 | 1;
}

/** These are enough for most planted bugs, and small enough to finish within a minute. */
const DEFAULT_BOUNDS: Bounds = {
  requests: 1,
  timeouts: 2,
  clientTimeouts: 0,
  crashes: 0,
  powerLosses: 0,
  drops: 0,
  duplicates: 0,
  messages: 12,
  depth: 40,
  syncs: 0,
  symmetry: 0,
};

const SWITCHES: readonly string[] = ['syncs', 'symmetry'];

/**
 * Parses text such as `timeouts=3,crashes=1`, with defaults for the other bounds.
 * @throws CampaignError for an unknown name or an invalid value.
 */
export function parseBounds(text: string): Bounds {
  const bounds: Record<string, number> = { ...DEFAULT_BOUNDS };
  for (const part of text.split(',').filter((one) => one.trim() !== '')) {
    const [name = '', value = ''] = part.split('=').map((one) => one.trim());
    const known = Object.keys(DEFAULT_BOUNDS);
    if (!known.includes(name))
      throw new CampaignError(
        `--bounds: unknown bound "${name}"; expected one of ${known.join(', ')}`,
      );
    const limit = SWITCHES.includes(name) ? 1 : 1_000;
    if (!/^\d+$/.test(value) || Number(value) > limit)
      throw new CampaignError(
        `--bounds ${part.trim()}: expected a whole number from 0 to ${limit}`,
      );
    bounds[name] = Number(value);
  }
  return bounds as unknown as Bounds;
}

/** Formats the non-zero bounds in the syntax of `--bounds`. */
export function describeBounds(bounds: Bounds): string {
  return Object.entries(bounds)
    .filter(([, value]) => value !== 0)
    .map(([name, value]) => `${name}=${String(value)}`)
    .join(',');
}
