import type { NodeId } from '../../sim/engine/env.ts';
import { Numbered } from '../../sim/engine/numbered.ts';
import { fact } from '../../checker/verdict/fact.ts';
import { broken, Judge } from '../kit/judge.ts';
import type {
  FigureSeries,
  InvariantViolation,
  MetricValues,
  ReportViolation,
} from '../kit/protocol.ts';
import type { Answer, Cause, Read } from './messages.ts';
import { RecentRequests } from './recent-requests.ts';
import { TimeSeries } from './time-series.ts';

export const METRICS = {
  'data-reads': { unit: 'count', description: 'reads where the data is kept, past all caches' },
  'data-reads-peak': { unit: 'count', description: 'the most of them within one second' },
  'cache-hits': {
    unit: 'percent',
    description: 'the share of look-ups that found something in a cache',
  },
  refused: { unit: 'count', description: 'requests that a tier turned away at once' },
  'under-way-max': {
    unit: 'count',
    description: 'the most requests that one service had under way',
  },
  'queued-max': { unit: 'count', description: 'the most writes that waited in a queue' },
  'queued-longest': {
    unit: 'us',
    description: 'the longest time from the answer of a queue or a cache to the write itself',
  },
  'set-aside': {
    unit: 'count',
    description: 'writes that a queue has put aside, since nobody could take them',
  },
  'keys-moved': {
    unit: 'count',
    description: 'keys that a new server has taken over from an old one',
  },
  'breaker-openings': { unit: 'count', description: 'how often a circuit breaker opened' },
  'best-key-answered': {
    unit: 'percent',
    description: 'the share of answered requests, for the key that fared best',
  },
  'worst-key-answered': { unit: 'percent', description: 'the same for the key that fared worst' },
} as const;

const SECOND_US = 1_000_000;

interface Served {
  asked: number;
  answered: number;
}

/** Counts what goes in and out everywhere: nothing is lost, and nothing comes from nowhere. */
export class TiersMonitor {
  readonly #judge: Judge;
  readonly #nowUs: () => number;
  /** Requests that a service has taken and not answered, by service and sender. */
  readonly #open: Numbered<true>[][] = [];
  /** What the data may be read for, and has not been yet. */
  readonly #causes: Record<Cause, number> = { asked: 0, miss: 0, retry: 0, 'warm-up': 0 };
  /** The network may bring a read of the data twice. */
  readonly #recent = new RecentRequests();
  #reads = 0;
  readonly #byKey = new Map<string, Served>();
  readonly #readsASecond = new TimeSeries('reads of data a second', 'count', SECOND_US, 'sum');
  readonly #underWay = new TimeSeries('requests under way', 'count', STEP_US, 'most');
  readonly #queued = new TimeSeries('writes that wait', 'count', STEP_US, 'most');
  /** Writes that a queue or a cache has answered, and that are not done; with their key where they must be done in that order. */
  readonly #promised = new Map<string, string | null>();
  readonly #inOrder = new Map<string, string[]>();
  #longestUs = 0;
  #hits = 0;
  #lookUps = 0;
  #refused = 0;
  #openings = 0;
  #setAside = 0;
  #moved = 0;

  constructor(report: ReportViolation, nameOf: (id: NodeId) => string, nowUs: () => number) {
    this.#judge = new Judge(report, nameOf);
    this.#nowUs = nowUs;
  }

  arrived(node: NodeId, from: NodeId, replyTo: number): void {
    ((this.#open[node] ??= [])[from] ??= new Numbered()).set(replyTo, true);
  }

  /** Somebody asks for a key; whom it reaches may have to look where the data is. */
  asks(): void {
    this.#causes.asked += 1;
  }

  /** A service answers a request, for the first and only time. */
  ended(node: NodeId, from: NodeId, replyTo: number, { status }: Answer): void {
    if (status === 'refused') this.#refused += 1;
    if (this.#open[node]?.[from]?.take(replyTo) === true) return;
    const [service, asker] = [this.#judge.name(node), this.#judge.name(from)];
    this.#judge.violated(
      'one-fate',
      [node],
      fact`${service} answers request ${replyTo} of ${asker}, which it has not taken, or has answered before.`,
    );
  }

  /** What a process had under way ends with it. */
  crashed(node: NodeId): void {
    this.#open[node] = [];
    this.#underWay.reset(node, this.#nowUs());
    this.#queued.reset(node, this.#nowUs());
  }

  lookedUp(found: boolean): void {
    this.#lookUps += 1;
    if (found) this.#hits += 1;
    else this.#causes.miss += 1;
  }

  warmsUp(): void {
    this.#causes['warm-up'] += 1;
  }

  retried(): void {
    this.#causes.retry += 1;
  }

  databaseRead(node: NodeId, from: NodeId, replyTo: number, { key, cause }: Read): void {
    this.#readsASecond.add(node, this.#nowUs(), 1);
    if (!this.#recent.isNew(from, replyTo)) return;
    this.#reads += 1;
    this.#causes[cause] -= 1;
    if (this.#causes[cause] >= 0) return;
    const [data, asker] = [this.#judge.name(node), this.#judge.name(from)];
    this.#judge.violated(
      'one-cause',
      [node, from],
      fact`${asker} reads ${key} from ${data} and calls it "${cause}", and there was no such cause.`,
    );
  }

  underWay(node: NodeId, requests: number): void {
    this.#underWay.add(node, this.#nowUs(), requests);
  }

  queued(node: NodeId, writes: number): void {
    this.#queued.add(node, this.#nowUs(), writes);
  }

  /** A queue has answered a write, or a cache that writes behind. `key`: null where the order of such writes is not kept. */
  promised(id: string, key: string | null): void {
    const isNews = !this.#promised.has(id);
    this.#promised.set(id, key);
    if (key === null || !isNews) return;
    const line = this.#inOrder.get(key);
    if (line === undefined) this.#inOrder.set(key, [id]);
    else line.push(id);
  }

  /** And it is done. */
  passedOn(node: NodeId, id: string, tookUs: number): void {
    this.#longestUs = Math.max(this.#longestUs, tookUs);
    const first = this.#leavesLine(id);
    if (first === null || first === id) return;
    const queue = this.#judge.name(node);
    this.#judge.violated(
      'kept-order',
      [node],
      fact`${queue} passes write ${id} on before ${first} of the same key, which it had answered earlier.`,
    );
  }

  /** The first write of the same key that is not done; null: it has no order to keep, or was done before. */
  #leavesLine(id: string): string | null {
    const key = this.#promised.get(id) ?? null;
    this.#promised.delete(id);
    const line = key === null ? undefined : this.#inOrder.get(key);
    if (line === undefined) return null;
    const first = line[0]!;
    line.splice(line.indexOf(id), 1);
    return first;
  }

  /** A service does without a request, though its key is essential. */
  leftOut(node: NodeId, key: string): void {
    const service = this.#judge.name(node);
    this.#judge.violated(
      'essentials-served',
      [node],
      fact`${service} leaves out a request for ${key}, which is essential.`,
    );
  }

  /** It lies where people look at it. */
  setAside(id: string): void {
    this.#leavesLine(id);
    this.#setAside += 1;
  }

  /** A new server has a key. */
  moved(): void {
    this.#moved += 1;
  }

  unfinished(): readonly InvariantViolation[] {
    const [first] = this.#promised.keys();
    if (first === undefined) return [];
    const count = this.#promised.size;
    return [
      broken(
        'promises-kept',
        [],
        fact`${count} answered writes were never done, the first of them ${first}.`,
      ),
    ];
  }

  breakerOpened(): void {
    this.#openings += 1;
  }

  /** A client has an answer, or has waited long enough. */
  answered(key: string, { status }: Answer): void {
    let served = this.#byKey.get(key);
    if (served === undefined) this.#byKey.set(key, (served = { asked: 0, answered: 0 }));
    served.asked += 1;
    if (status === 'ok') served.answered += 1;
  }

  series(): readonly FigureSeries[] {
    return [this.#readsASecond, this.#underWay, this.#queued]
      .map((one) => one.series())
      .filter(({ nodes }) => nodes.length > 0);
  }

  measure(): MetricValues<typeof METRICS> {
    const shares = [...this.#byKey.values()].map((one) => percent(one.answered, one.asked));
    return {
      'data-reads': this.#reads,
      'data-reads-peak': this.#readsASecond.peak,
      'cache-hits': percent(this.#hits, this.#lookUps),
      refused: this.#refused,
      'under-way-max': this.#underWay.peak,
      'queued-max': this.#queued.peak,
      'queued-longest': this.#longestUs,
      'set-aside': this.#setAside,
      'keys-moved': this.#moved,
      'breaker-openings': this.#openings,
      'best-key-answered': shares.reduce((best, one) => Math.max(best, one), 0),
      'worst-key-answered': shares.reduce((worst, one) => Math.min(worst, one), 100),
    };
  }
}

/** Of what changes with each request. */
const STEP_US = 100_000;

/** In tenths, rounded down: 100 % says all. */
function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.floor((1_000 * part) / whole) / 10;
}
