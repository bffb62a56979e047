import type { Figure, FigureDefinition } from '../../protocols/kit/protocol.ts';

type Row = readonly [
  unit: Figure['unit'],
  sentence: string,
  needs: string,
  better?: NonNullable<FigureDefinition['better']>,
];

const REQUEST = 'a request before the end of the fault phase';
const DIVIDED = 'a request while a partition divides the servers';
const KNOWN_READ = 'an answered read, and values that are written and not appended to';
const CALM = 'an answer before the first fault';

const TABLE = {
  requests: ['count', 'requests of clients until the fault phase ended', REQUEST, 'neither'],
  answered: ['count', 'requests that were answered', REQUEST, 'neither'],
  refused: ['count', 'requests that failed and surely changed nothing', REQUEST],
  unanswered: ['count', 'requests whose client never learned what became of them', REQUEST],
  availability: ['percent', 'share of requests that were answered', REQUEST, 'high'],
  'outage-max': [
    'us',
    'longest time from a request to the next answer that any client got',
    REQUEST,
  ],
  'larger-side-requests': [
    'count',
    'requests to the side with the most servers while a partition lasted',
    DIVIDED,
    'neither',
  ],
  'larger-side-answered': [
    'count',
    'requests to that side that were answered while the partition lasted',
    DIVIDED,
    'neither',
  ],
  'larger-side-availability': [
    'percent',
    'share of the requests to the larger side that were answered',
    DIVIDED,
    'high',
  ],
  'larger-side-outage-max': [
    'us',
    'longest time in a partition from a request to the larger side to the next answer there',
    DIVIDED,
  ],
  'smaller-side-requests': [
    'count',
    'requests to any other side, or of cut-off clients, while a partition lasted',
    DIVIDED,
    'neither',
  ],
  'smaller-side-answered': [
    'count',
    'requests to the smaller sides that were answered while the partition lasted',
    DIVIDED,
    'neither',
  ],
  'smaller-side-availability': [
    'percent',
    'share of the requests to the smaller sides that were answered',
    DIVIDED,
    'high',
  ],
  'smaller-side-outage-max': [
    'us',
    'longest time in a partition from a request to the smaller sides to the next answer there',
    DIVIDED,
  ],
  reads: ['count', 'answered reads that show which write they saw', KNOWN_READ, 'neither'],
  'stale-reads': [
    'count',
    'reads of a value that had been replaced, and its writer told so, before they began',
    KNOWN_READ,
  ],
  'stale-reads-share': ['percent', 'share of reads that were stale', KNOWN_READ],
  'staleness-max': [
    'us',
    'longest time for which the value of a stale read had been replaced',
    KNOWN_READ,
  ],
  'versions-behind-max': ['count', 'most newer writes that a stale read had missed', KNOWN_READ],
  'read-latency-median': [
    'us',
    'time within which half of the answered reads had their answer',
    'an answered read',
  ],
  'read-latency-p99': [
    'us',
    'time within which 99 of 100 answered reads had their answer',
    'an answered read',
  ],
  'write-latency-median': [
    'us',
    'time within which half of the answered writes had their answer',
    'an answered write',
  ],
  'write-latency-p99': [
    'us',
    'time within which 99 of 100 answered writes had their answer',
    'an answered write',
  ],
  'read-latency-median-calm': ['us', 'median latency of reads before the first fault', CALM],
  'read-latency-p99-calm': [
    'us',
    '99th percentile of the latency of reads before the first fault',
    CALM,
  ],
  'write-latency-median-calm': ['us', 'median latency of writes before the first fault', CALM],
  'write-latency-p99-calm': [
    'us',
    '99th percentile of the latency of writes before the first fault',
    CALM,
  ],
} as const satisfies Record<string, Row>;

export type StoreFigureName = keyof typeof TABLE;

/** What is measured of every run whose clients read and write registers. */
export const STORE_FIGURES: readonly FigureDefinition[] = Object.entries(TABLE).map(
  ([name, row]: readonly [string, Row]) => {
    const [unit, sentence, needs, better] = row;
    return { name, unit, sentence, needs, ...(better === undefined ? {} : { better }) };
  },
);
