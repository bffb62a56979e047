import type { RandomStream } from '../engine/random.ts';
import {
  FAULT_DEFINITIONS,
  type FAULT_KINDS,
  type FaultAction,
  type FaultKind,
} from './fault-kinds.ts';

type Kinds = typeof FAULT_KINDS;
/** A word of a nemesis profile: it stands for one kind of fault with drawn details. */
export type NemesisKind = {
  [Kind in FaultKind]: keyof NonNullable<Kinds[Kind]['drawn']>;
}[FaultKind];

/** Whether faults of this kind touch a client, or the links between clients and servers; the others stay among servers. */
export function touchesClients(kind: NemesisKind): boolean {
  return kind.endsWith('-client') || kind.endsWith('-clients');
}

interface DrawnKind {
  readonly faultKind: FaultKind;
  readonly says: string;
  readonly draw: (stream: RandomStream) => FaultAction;
}

const ALL_DRAWN = FAULT_DEFINITIONS.flatMap(([kind, { drawn = {} }]) =>
  Object.entries(drawn).map(([word, { says, draw }]): [NemesisKind, DrawnKind] => [
    word as NemesisKind,
    { faultKind: kind, says, draw: (stream) => ({ kind, ...draw(stream) }) as FaultAction },
  ]),
);

/** How each word is drawn. The order is part of what a seed draws: faults among servers come first. */
export const DRAWN_KINDS: ReadonlyMap<NemesisKind, DrawnKind> = new Map([
  ...ALL_DRAWN.filter(([word]) => !touchesClients(word)),
  ...ALL_DRAWN.filter(([word]) => touchesClients(word)),
]);
export const NEMESIS_KINDS = [...DRAWN_KINDS.keys()] as [NemesisKind, ...NemesisKind[]];

/** How to draw a schedule. All times in virtual µs. */
export interface NemesisProfile {
  /** What may happen, and how likely relative to the rest (whole numbers). */
  readonly weights: Readonly<Partial<Record<NemesisKind, number>>>;
  /** The gap from one fault's begin to the next one's; faults may overlap. */
  readonly gapMinUs: number;
  readonly gapMaxUs: number;
  /** How long a fault lasts. */
  readonly forMinUs: number;
  readonly forMaxUs: number;
}

const USUAL_TIMES = {
  gapMinUs: 100_000,
  gapMaxUs: 600_000,
  forMinUs: 100_000,
  forMaxUs: 800_000,
};

/** For nodes of which nobody knows what they are: few have a leader, and any may trust its clock or forget a sync. */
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

/** Named profiles for scenario files; `default` is the one every protocol must survive. */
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
    },
    ...USUAL_TIMES,
  },
  nodes: { weights: NODES, ...USUAL_TIMES },
  // For programs that keep files: what they do between two changes of these is short, and seldom met by chance.
  services: {
    weights: {
      ...NODES,
      'kill-at-write': 6,
      'power-loss-at-write': 4,
    },
    ...USUAL_TIMES,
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
    ...USUAL_TIMES,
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
    ...USUAL_TIMES,
  },
};
