import {
  evaluateCampaign,
  findShrunkEntry,
  listBuckets,
  mergeShards,
  parseShardResult,
} from '../../search/index.ts';
import {
  formatCampaign,
  formatJunitXml,
  serializeCampaign,
  shareScenario,
} from '../../report/index.ts';
import { exitForCampaign } from '../io/campaign-exit.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { print, printLines, getStdoutStyle } from '../io/output.ts';
import { readEach } from '../inputs/read-each.ts';
import { restoreShrunk } from '../runs/restore-shrunk.ts';
import { writeOutput } from '../../util/index.ts';
import { JUNIT_REPORT } from '../io/output-kinds.ts';
import { writeLcov } from '../io/write-lcov.ts';

export interface MergeOptions {
  readonly requireCoverage?: boolean;
  readonly junit?: string;
  readonly lcov?: string;
  readonly verbose?: boolean;
  readonly json?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

/**
 * Implements `splitbrain merge`. The exit code is 2 if shards are missing and 64 if a file is
 * invalid. A killed shard leaves a truncated file, so the other files are still merged.
 */
export function merge(files: readonly string[], options: MergeOptions): number {
  const requireCoverage = options.requireCoverage ?? false;
  const {
    read: shards,
    unread,
    codes,
  } = readEach(files, (file) => ({
    file,
    result: parseShardResult(readText(file), file),
  }));
  if (shards.length === 0) return Math.max(...codes);
  const result = mergeShards(shards, unread);
  const evaluation = evaluateCampaign(result, requireCoverage);
  const shrunk = listBuckets(result.tally).flatMap((bucket) => {
    const entry = findShrunkEntry(shards, bucket);
    return entry === undefined ? [] : [{ bucket, entry, file: restoreShrunk(entry) }];
  });
  const listOmitted = (wanted: 'shard' | 'seed'): string[] =>
    evaluation.omissions.filter(({ kind }) => kind === wanted).map(({ name }) => name);
  if (options.json === true)
    print(
      JSON.stringify(
        {
          ...serializeCampaign(result, requireCoverage),
          shrunk: shrunk.map(({ entry, file }) => ({ ...entry, file: file ?? entry.file })),
          missing: listOmitted('shard'),
          unfinished: listOmitted('seed'),
        },
        null,
        2,
      ),
    );
  else
    printLines(
      formatCampaign(
        result,
        getStdoutStyle(options),
        {
          requireCoverage,
          isVerbose: options.verbose === true,
          canResume: false,
          isMerged: true,
        },
        (wanted) => shrunk.find(({ bucket }) => bucket === wanted)?.file ?? null,
      ),
    );
  const shared = shrunk.flatMap(({ bucket, entry: { file, text } }) =>
    text === null ? [] : [{ failure: bucket, scenario: shareScenario(file, text) }],
  );
  if (options.junit !== undefined)
    writeOutput(options.junit, JUNIT_REPORT, formatJunitXml(result, requireCoverage, shared));
  writeLcov(options.lcov, result.tally);
  return exitForCampaign(evaluation);
}
