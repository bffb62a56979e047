import { appendFileSync } from 'node:fs';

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
import { writeOutputFile } from '../runs/scenario-files.ts';
import { maskSecrets } from '../../util/index.ts';
import { adviseOnWriteError } from './file-error.ts';

/**
 * Writes the `--jsonl` events, one object per line: campaign.start, progress, failure.found (once
 * per bucket) and campaign.end.
 */
export class EventStream {
  readonly #file: string;
  readonly #reportedBuckets = new Set<string>();
  /** The write error that ended the stream. The campaign continues and reports it at the end. */
  error: string | null = null;

  constructor(file: string) {
    this.#file = file;
    writeOutputFile(file, '');
  }

  start(subjects: readonly Subject[]): void {
    this.#write({
      event: 'campaign.start',
      scenarios: subjects.map(({ document }) => document.name),
    });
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
  }

  reportFailure(bucket: Bucket): void {
    const { signature, seed, sentence } = bucket;
    const key = toBucketKey(bucket);
    if (this.#reportedBuckets.has(key)) return;
    this.#reportedBuckets.add(key);
    this.#write({ event: 'failure.found', ...getIdentity(bucket), signature, seed, sentence });
  }

  #write(event: Record<string, unknown>): void {
    if (this.error !== null) return;
    try {
      appendFileSync(this.#file, `${maskSecrets(JSON.stringify(event))}\n`);
    } catch (error) {
      this.error = `cannot write ${this.#file}: ${(error as Error).message}. ${adviseOnWriteError(error)}. The campaign's results are not affected.`;
    }
  }
}
