import type { RunReport } from './one-run.ts';
import type { Tally } from './tally.ts';

/** The size of the hash table of pairs. It is large enough that collisions are rare. */
const PAIRS = 1 << 14;

/**
 * Pairwise coverage of the outcomes in a run: marks, effective faults, operation results and
 * verdicts. A campaign that stops finding new pairs is unlikely to find new behaviour. Only the
 * first run with a pair reports it, which keeps tallies small.
 */
export class PairsSeen {
  readonly #seen = new Uint8Array(PAIRS);

  /** Adds the pairs that no earlier run had to `tally`. */
  addNew(tally: Tally, report: RunReport): void {
    const hashes = Int32Array.from(happenedIn(report), hashOf).sort();
    for (let first = 0; first < hashes.length; first += 1) {
      const mixed = Math.imul(hashes[first]!, 0x9e3779b1);
      for (let second = first + 1; second < hashes.length; second += 1) {
        const pair = (mixed ^ hashes[second]!) & (PAIRS - 1);
        if (this.#seen[pair] === 1) continue;
        this.#seen[pair] = 1;
        tally.pairs[pair] = 1;
      }
    }
  }
}

function happenedIn({ marks, result }: RunReport): string[] {
  const happened = [...marks];
  const bit = new Set<string>();
  for (const { kind, effect } of result.faults) if (effect > 0) bit.add(kind);
  happened.push(...bit);
  for (const [f, counts] of result.operations)
    for (const how of ['ok', 'fail', 'info', 'okDuringFaults'] as const)
      if (counts[how] > 0) happened.push(`${f} ${how}`);
  for (const { name, verdict } of result.properties)
    if (verdict !== 'holds') happened.push(`${name} ${verdict}`);
  return happened;
}

function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1)
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash ^ (hash >>> 15);
}
