import {
  getIdentity,
  listBuckets,
  toBucketKey,
  type Bucket,
  type CampaignProgress,
  type CampaignResult,
  type CampaignEvaluation,
  type Subject,
} from '../../search/index.ts';
import { OutputLog } from '../../util/index.ts';
import { EVENT_LOG } from './output-kinds.ts';

/**
 * Writes the `--jsonl` events, one object per line: campaign.start, progress, failure.found (once
 * per bucket) and campaign.end.
 */
export class EventStream {
  readonly #log: OutputLog;
  /** Held back until the campaign runs, so that a refused command keeps the earlier file. */
  #start: string | null;
  readonly #reportedBuckets = new Set<string>();
  /** The write error that ended the stream. The campaign continues and reports it at the end. */
  error: string | null = null;

  constructor(file: string, subjects: readonly Subject[]) {
    this.#log = new OutputLog(file, EVENT_LOG);
    const scenarios = subjects.map(({ document }) => document.name);
    this.#start = `${JSON.stringify({ event: 'campaign.start', scenarios })}\n`;
  }

  progress({ tally, done, elapsedMs }: CampaignProgress): void {
    for (const bucket of listBuckets(tally)) this.reportFailure(bucket);
    const { passed, failed, inconclusive } = tally;
    this.#write({ event: 'progress', seeds: done, passed, failed, inconclusive, elapsedMs });
  }

  end(result: CampaignResult, { verdict, counts, omissions: notRun }: CampaignEvaluation): void {
    const { tally, ended, elapsedMs } = result;
    for (const bucket of listBuckets(tally)) this.reportFailure(bucket);
    const { runs } = tally;
    this.#write({ event: 'campaign.end', ended, verdict, runs, ...counts, notRun, elapsedMs });
    this.close();
  }

  close(): void {
    this.#append('');
    this.#log.close();
  }

  reportFailure(bucket: Bucket): void {
    const { signature, seed, sentence } = bucket;
    const key = toBucketKey(bucket);
    if (this.#reportedBuckets.has(key)) return;
    this.#reportedBuckets.add(key);
    this.#write({ event: 'failure.found', ...getIdentity(bucket), signature, seed, sentence });
  }

  #write(event: Record<string, unknown>): void {
    this.#append(`${JSON.stringify(event)}\n`);
  }

  #append(text: string): void {
    if (this.error !== null) return;
    try {
      if (this.#start !== null) this.#log.replace(this.#start);
      this.#start = null;
      this.#log.append(text);
    } catch (error) {
      this.error = `${(error as Error).message} The campaign's results are not affected.`;
    }
  }
}
