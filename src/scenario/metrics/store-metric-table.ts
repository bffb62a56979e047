import type { Figure, FigureDefinition } from '../../protocols/index.ts';

type Row = readonly [
  unit: Figure['unit'],
  sentence: string,
  needs: string,
  better?: NonNullable<FigureDefinition['better']>,
];

const REQUEST = 'a request during the fault phase';
const PARTITIONED = 'a request during a network partition';
const KNOWN_READ = 'a successful read, in a workload that does not append to values';
const UNDER_LOAD = 'a workload with arrivals, or a server with a capacity';
const FAULT_FREE = 'a response before the first fault';

const TABLE = {
  requests: ['count', 'requests sent during the fault phase', REQUEST, 'neither'],
  answered: ['count', 'requests that succeeded', REQUEST, 'neither'],
  refused: ['count', 'requests that failed and definitely had no effect', REQUEST],
  unanswered: ['count', 'requests whose outcome the client never learned', REQUEST],
  availability: ['percent', 'percentage of requests that succeeded', REQUEST, 'high'],
  throughput: ['count', 'successful requests per second', UNDER_LOAD, 'high'],
  'read-throughput': ['count', 'successful reads per second', UNDER_LOAD, 'high'],
  'write-throughput': ['count', 'successful writes per second', UNDER_LOAD, 'high'],
  'outage-max': ['us', 'longest time from a request to the next success at any client', REQUEST],
  'larger-side-requests': [
    'count',
    'requests to the side with the most servers during a partition',
    PARTITIONED,
    'neither',
  ],
  'larger-side-answered': [
    'count',
    'requests to the larger side that succeeded during the partition',
    PARTITIONED,
    'neither',
  ],
  'larger-side-availability': [
    'percent',
    'percentage of requests to the larger side that succeeded',
    PARTITIONED,
    'high',
  ],
  'larger-side-outage-max': ['us', 'longest outage on the larger side of a partition', PARTITIONED],
  'smaller-side-requests': [
    'count',
    'requests to the other sides, or from isolated clients, during a partition',
    PARTITIONED,
    'neither',
  ],
  'smaller-side-answered': [
    'count',
    'requests to the smaller sides that succeeded during the partition',
    PARTITIONED,
    'neither',
  ],
  'smaller-side-availability': [
    'percent',
    'percentage of requests to the smaller sides that succeeded',
    PARTITIONED,
    'high',
  ],
  'smaller-side-outage-max': [
    'us',
    'longest outage on the smaller sides of a partition',
    PARTITIONED,
  ],
  reads: ['count', 'successful reads whose value identifies its write', KNOWN_READ, 'neither'],
  'stale-reads': [
    'count',
    'reads that missed a write acknowledged before they started',
    KNOWN_READ,
  ],
  'stale-reads-share': ['percent', 'percentage of reads that were stale', KNOWN_READ],
  'staleness-max': ['us', 'longest time from an overwrite to a read of the old value', KNOWN_READ],
  'versions-behind-max': ['count', 'most writes that one stale read missed', KNOWN_READ],
  'read-latency-median': ['us', 'median latency of successful reads', 'a successful read'],
  'read-latency-p99': ['us', '99th percentile latency of successful reads', 'a successful read'],
  'write-latency-median': ['us', 'median latency of successful writes', 'a successful write'],
  'write-latency-p99': ['us', '99th percentile latency of successful writes', 'a successful write'],
  'read-latency-median-fault-free': [
    'us',
    'median read latency before the first fault',
    FAULT_FREE,
  ],
  'read-latency-p99-fault-free': [
    'us',
    '99th percentile read latency before the first fault',
    FAULT_FREE,
  ],
  'write-latency-median-fault-free': [
    'us',
    'median write latency before the first fault',
    FAULT_FREE,
  ],
  'write-latency-p99-fault-free': [
    'us',
    '99th percentile write latency before the first fault',
    FAULT_FREE,
  ],
} as const satisfies Record<string, Row>;

export type StoreMetricName = keyof typeof TABLE;

/** The metrics of every run whose clients read and write registers. */
export const STORE_METRICS: readonly FigureDefinition[] = Object.entries(TABLE).map(
  ([name, row]: readonly [string, Row]) => {
    const [unit, sentence, needs, better] = row;
    return { name, unit, sentence, needs, ...(better === undefined ? {} : { better }) };
  },
);
