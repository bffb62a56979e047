// The assumptions of protocols, and the faults that break each.

import { writeDuration, type Scenario } from '../../scenario/index.ts';
import { NEMESIS_GENERATORS, RandomStream, type FaultKind } from '../../sim/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';

export interface Assumption {
  /** Completes "The protocol assumes that". */
  readonly statement: string;
  readonly faultKinds: readonly FaultKind[];
  /** Returns the keys of a scenario that break it. */
  readonly createFaults: (seed: string) => Pick<ScenarioDocument, 'faults' | 'nemesis'>;
}

/** The assumption behind each of the random faults that a protocol can declare fatal. */
const BY_FATAL_FAULT = {
  'long-pause-client': 'no client pauses for longer than its lease',
  'power-loss-majority': 'no server forgets its locks in a restart',
  'late-copy-clients': 'the network does not duplicate requests',
  clog: 'no message is delayed beyond its assumed lifetime',
} as const;

export function listAssumptions({ subject, config, durationUs }: Scenario): Assumption[] {
  const fatal = subject.fatalFaults?.(config) ?? [];
  return [
    ...Object.entries(BY_FATAL_FAULT)
      .filter(([name]) => fatal.includes(name))
      .map(([name, statement]) => breakAtRandom(statement, [name])),
    breakAtRandom(
      'clocks run at about the true rate',
      ['clock-jump', 'clock-freeze'],
      ['isolate-leader'],
    ),
    {
      statement: 'a disk keeps what was synced',
      faultKinds: ['disk-loss'],
      createFaults(seed) {
        const at = writeDuration(
          new RandomStream(seed, 'search/assumptions/disk').below(durationUs),
        );
        return {
          faults: [
            {
              id: 'disk-loss',
              at,
              kind: 'disk-loss',
              target: 'majority',
              for: '10ms',
              mayMiss: true,
            },
          ],
        };
      },
    },
  ];
}

/** @param companions Tolerated faults, without which the others rarely do harm. */
function breakAtRandom(
  statement: string,
  names: readonly string[],
  companions: readonly string[] = [],
): Assumption {
  const weights = Object.fromEntries([...names, ...companions].map((name) => [name, 1]));
  const faultKinds = [...NEMESIS_GENERATORS]
    .filter(([name]) => names.includes(name))
    .map(([, { faultKind }]) => faultKind);
  return { statement, faultKinds, createFaults: () => ({ nemesis: { weights } }) };
}
