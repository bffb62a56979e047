// Swarm runs that test the rules of an election. Random faults rarely do: under constant load a
// candidate that was cut off is always behind, and a leader soon repairs logs that have diverged.

import type { CampaignHints } from '../../protocols/index.ts';
import {
  expandNames,
  parseDurationUs,
  writeDuration,
  type FaultEntry,
} from '../../scenario/index.ts';
import type { RandomStream } from '../../sim/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';

type ElectionHints = NonNullable<CampaignHints['elections']>;

/** The faults of a run, and the clients' think time that goes with them. */
export interface ElectionPattern {
  readonly faults: FaultEntry[];
  readonly think: [string, string];
}

const MAX_EARLY_ELECTIONS = 30;

/**
 * Isolates a busy leader, and stops its successor soon after the election. The first is left with
 * a longer log and the others with a later term, which must not deadlock a bare majority
 * (hashicorp/raft#94). Both faults last until the heal.
 */
export function drawDoubleFailover({ mark }: ElectionHints, stream: RandomStream): ElectionPattern {
  const strikeLeader = (nth: number, kind: FaultEntry['kind'], afterMs: number): FaultEntry => ({
    id: `failover-${nth}`,
    when: { mark, nth },
    after: `${afterMs}ms`,
    kind,
    target: 'leader',
    mayMiss: true,
  });
  return {
    think: ['1ms', '30ms'],
    faults: [
      strikeLeader(1, 'isolate', stream.between(200, 600)),
      strikeLeader(2, stream.pick(['kill', 'isolate'] as const), stream.between(1, 30)),
    ],
  };
}

/**
 * Makes followers campaign against a live leader while the clients are mostly idle. The candidate
 * is then up to date, and its votes race with the next write (sofastack/sofa-jraft#882).
 */
export function drawEarlyElections(
  { timer }: ElectionHints,
  { duration }: ScenarioDocument,
  stream: RandomStream,
): ElectionPattern {
  const durationUs = parseDurationUs(duration);
  const faults: FaultEntry[] = [];
  const drawGapUs = (): number => 1_000 * stream.between(50, 250);
  for (
    let atUs = drawGapUs();
    atUs < durationUs && faults.length < MAX_EARLY_ELECTIONS;
    atUs += drawGapUs()
  )
    faults.push({
      id: `election-${faults.length + 1}`,
      at: writeDuration(atUs),
      kind: 'fire-timer',
      target: 'follower',
      timer,
      mayMiss: true,
    });
  return { think: ['20ms', '200ms'], faults };
}

/**
 * Lets one server lead twice, with a restart in between, while copies of all messages arrive late.
 * It is then cut off together with some clients, which keep using it while the others move on.
 */
export function drawReelection(
  { timer }: ElectionHints,
  { duration, topology }: ScenarioDocument,
  stream: RandomStream,
): ElectionPattern {
  const [leader, ...followers] = stream.shuffle(expandNames(topology.servers, 'n'));
  const clients = stream.shuffle(expandNames(topology.clients ?? 0, 'c'));
  const near = clients.splice(0, clients.length >> 1);
  const quarterMs = Math.floor(parseDurationUs(duration) / 4_000);
  const restartMs = stream.between(quarterMs, 2 * quarterMs);
  const downMs = stream.between(1, 20);
  const faults: Omit<FaultEntry, 'id'>[] = [
    { at: '1ms', kind: 'fire-timer', target: leader!, timer },
    { at: '1ms', kind: 'late', duplicate: '50%', delay: ['0s', `${quarterMs}ms`] },
    { at: `${restartMs}ms`, for: `${downMs}ms`, kind: 'kill', target: leader! },
    { at: `${restartMs + downMs + 10}ms`, kind: 'fire-timer', target: leader!, timer },
    {
      at: `${restartMs + stream.between(50, quarterMs)}ms`,
      kind: 'partition',
      groups: [
        [leader!, ...near],
        [...followers, ...clients],
      ],
    },
  ];
  return {
    think: stream.pick([
      ['1ms', '30ms'],
      ['20ms', '200ms'],
    ] as [string, string][]),
    faults: faults.map((fault, index) => ({ id: `again-${index + 1}`, ...fault, mayMiss: true })),
  };
}
