import { RandomStream } from '../engine/random.ts';
import {
  FAULT_DEFINITIONS,
  type FAULT_KINDS,
  type FaultAction,
  type FaultKind,
} from './fault-kinds.ts';
import { deriveTraits, type FaultTrait } from './traits.ts';

type Kinds = typeof FAULT_KINDS;
/** The name of a nemesis entry, which generates faults of one kind with random parameters. */
export type NemesisKind = {
  [Kind in FaultKind]: keyof NonNullable<Kinds[Kind]['nemesisEntries']>;
}[FaultKind];

/** Matches the faults that have all of these traits, and none of those that follow a `!`. */
export type FaultSelector = readonly (FaultTrait | `!${FaultTrait}`)[];

interface NemesisGenerator {
  readonly faultKind: FaultKind;
  readonly description: string;
  readonly traits: ReadonlySet<FaultTrait>;
  /** @param longUs A time that exceeds one of the system's timeouts. Only long faults need it. */
  readonly draw: (stream: RandomStream, longUs?: number) => FaultAction;
}

/** Enough draws for an entry to show each of its targets and effects. */
const SAMPLE_SIZE = 12;

const ALL_GENERATORS = FAULT_DEFINITIONS.flatMap(([kind, definition]) =>
  Object.entries(definition.nemesisEntries ?? {}).map(
    ([name, entry]): [NemesisKind, NemesisGenerator] => {
      const { description, isLong = false } = entry;
      const draw = (stream: RandomStream, longUs = 0): FaultAction =>
        ({ kind, ...entry.draw(stream, longUs) }) as FaultAction;
      const stream = new RandomStream('0', 'faults/traits');
      const sample = Array.from({ length: SAMPLE_SIZE }, () => draw(stream));
      const traits = deriveTraits(definition, sample, isLong);
      return [name as NemesisKind, { faultKind: kind, description, traits, draw }];
    },
  ),
);

/**
 * The generator of each nemesis entry, server faults first. Changing the order changes the faults
 * that a seed generates.
 */
export const NEMESIS_GENERATORS: ReadonlyMap<NemesisKind, NemesisGenerator> = new Map([
  ...ALL_GENERATORS.filter(([, { traits }]) => traits.has('hits-servers')),
  ...ALL_GENERATORS.filter(([, { traits }]) => traits.has('hits-clients')),
]);
export const NEMESIS_KINDS = [...NEMESIS_GENERATORS.keys()] as [NemesisKind, ...NemesisKind[]];

/**
 * Lists the names of the random faults that match any of the selectors.
 *
 * @example
 * selectFaults(['restarts', 'hits-servers'], ['pauses', '!long'])
 */
export function selectFaults(...selectors: readonly FaultSelector[]): NemesisKind[] {
  return NEMESIS_KINDS.filter((kind) => {
    const traits: ReadonlySet<string> = NEMESIS_GENERATORS.get(kind)!.traits;
    return selectors.some((selector) =>
      selector.every((term) =>
        term.startsWith('!') ? !traits.has(term.slice(1)) : traits.has(term),
      ),
    );
  });
}

/** Returns whether this nemesis entry affects clients or the links between clients and servers. */
export function affectsClients(kind: NemesisKind): boolean {
  return NEMESIS_GENERATORS.get(kind)!.traits.has('hits-clients');
}

/** A kill of a server, after which it finds its disk as it left it. */
export const PLAIN_KILL: FaultSelector = [
  'restarts',
  'hits-servers',
  'short',
  '!loses-unsynced-data',
  '!needs-disk',
  '!sends-sigterm',
];

/** A single power loss at an arbitrary moment. */
export const PLAIN_POWER_LOSS: FaultSelector = [
  'loses-unsynced-data',
  '!needs-disk',
  '!interrupts-recovery',
];

/** The entries that outlast a timeout of the system. `gap` and `for` do not apply to them. */
export const LONG_KINDS = selectFaults(['long']);
export const SHORT_KINDS = selectFaults(['short']);

/** Returns each of `kinds` as many times as its weight, for a weighted draw. */
export function fillBag({ weights }: NemesisProfile, kinds: readonly NemesisKind[]): NemesisKind[] {
  return kinds.flatMap((kind) => new Array<NemesisKind>(weights[kind] ?? 0).fill(kind));
}

/** The parameters for generating a random fault schedule. Times are in virtual microseconds. */
export interface NemesisProfile {
  /** The relative weight of each nemesis entry, as an integer. */
  readonly weights: Readonly<Partial<Record<NemesisKind, number>>>;
  /** The minimum time between the starts of two consecutive faults. Faults may overlap. */
  readonly gapMinUs: number;
  readonly gapMaxUs: number;
  /** The minimum duration of a fault. */
  readonly forMinUs: number;
  readonly forMaxUs: number;
}

const DEFAULT_TIMES = {
  gapMinUs: 100_000,
  gapMaxUs: 600_000,
  forMinUs: 100_000,
  forMaxUs: 800_000,
};

/**
 * Weights for user-defined nodes. Few have a leader, but any of them may trust its clock or omit an
 * fsync.
 */
const NODES = {
  'isolate-leader': 1,
  'isolate-one': 4,
  halves: 3,
  bridge: 1,
  ring: 1,
  'one-way': 3,
  flapping: 1,
  drop: 3,
  delay: 2,
  duplicate: 2,
  reorder: 2,
  clog: 2,
  'kill-leader': 1,
  'kill-one': 4,
  'power-loss-one': 5,
  'power-loss-majority': 2,
  'pause-leader': 1,
  'pause-one': 3,
  'slow-disk': 1,
  'stalled-disk': 1,
  'clock-drift': 2,
  'clock-step': 2,
  'clock-jump': 2,
};

const LONG_ON_SERVERS = { late: 2, 'late-copy': 4, 'long-kill-leader': 1 };
const LONG_ON_CLIENTS = {
  'late-clients': 2,
  'late-copy-clients': 2,
  'long-isolate-client': 2,
  'long-kill-client': 1,
  'long-pause-client': 2,
};

/** The profile that chooses faults from what the services do. It has no weights. */
export const AUTO_PROFILE = 'auto';

/** Returns whether the `nemesis` of a document selects {@link AUTO_PROFILE}. */
export function isAutoProfile(
  nemesis: string | { readonly profile?: string | undefined } | undefined,
): boolean {
  return (typeof nemesis === 'string' ? nemesis : nemesis?.profile) === AUTO_PROFILE;
}

/** The named profiles that scenario files can use. */
export const NEMESIS_PROFILES: Readonly<Record<string, NemesisProfile>> = {
  default: {
    weights: {
      'isolate-leader': 4,
      'isolate-one': 2,
      halves: 3,
      bridge: 2,
      ring: 2,
      'one-way': 3,
      flapping: 1,
      drop: 3,
      delay: 2,
      duplicate: 2,
      reorder: 2,
      clog: 2,
      'kill-leader': 4,
      'kill-one': 2,
      'kill-minority': 1,
      'power-loss-one': 3,
      'power-loss-majority': 2,
      'pause-leader': 3,
      'pause-one': 1,
      'slow-disk': 1,
      'stalled-disk': 1,
      'clock-drift': 1,
      'clock-step': 1,
      ...LONG_ON_SERVERS,
      ...LONG_ON_CLIENTS,
    },
    ...DEFAULT_TIMES,
  },
  // The clients of plain nodes are the test's own code, which random faults spare.
  nodes: { weights: { ...NODES, ...LONG_ON_SERVERS }, ...DEFAULT_TIMES },
  // The window between two file changes is so short that randomly timed faults rarely hit it.
  services: {
    weights: {
      ...NODES,
      'kill-at-write': 6,
      'power-loss-at-write': 4,
    },
    ...DEFAULT_TIMES,
  },
  network: {
    weights: {
      'isolate-leader': 3,
      'isolate-one': 2,
      halves: 3,
      bridge: 2,
      ring: 2,
      'one-way': 3,
      flapping: 2,
      drop: 3,
      delay: 2,
      duplicate: 2,
      reorder: 2,
      clog: 2,
    },
    ...DEFAULT_TIMES,
  },
  crashes: {
    weights: {
      'kill-leader': 4,
      'kill-one': 2,
      'kill-minority': 2,
      'power-loss-one': 3,
      'power-loss-majority': 3,
    },
    gapMinUs: 150_000,
    gapMaxUs: 700_000,
    forMinUs: 50_000,
    forMaxUs: 500_000,
  },
  clocks: {
    weights: { 'clock-drift': 3, 'clock-step': 3, 'clock-freeze': 2, 'pause-leader': 2 },
    gapMinUs: 100_000,
    gapMaxUs: 500_000,
    forMinUs: 100_000,
    forMaxUs: 800_000,
  },
  clients: {
    weights: {
      'isolate-client': 3,
      'one-way-clients': 3,
      'drop-clients': 3,
      'delay-clients': 3,
      'duplicate-clients': 2,
      'reorder-clients': 2,
      'clog-client': 2,
      'kill-client': 2,
      'pause-client': 2,
      'kill-one': 1,
      'power-loss-one': 1,
      'pause-one': 1,
    },
    ...DEFAULT_TIMES,
  },
};
