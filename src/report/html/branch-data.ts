import { listBranches, type CampaignResult } from '../../search/index.ts';
import { formatRunCommand } from '../campaign/bucket-text.ts';
import { readSourceLines } from '../read-sources.ts';
import type { SourceCoverage } from './report-data.ts';

/** Collects the files that have branches. Returns undefined if no run recorded any. */
export function collectSourceCoverage(result: CampaignResult): SourceCoverage | undefined {
  const byFile = Map.groupBy(listBranches(result.tally), ({ file }) => file);
  if (byFile.size === 0) return undefined;
  return {
    runs: result.tally.branchRuns || result.tally.runs,
    files: [...byFile].map(([file, branches]) => ({
      file,
      lines: readSourceLines(file),
      branches: branches.map(({ line, firstLine, lastLine, kind, runs, first }) => ({
        line,
        firstLine,
        lastLine,
        kind,
        runs,
        ...(first && { seed: first.seed, replay: formatRunCommand(result, first) }),
      })),
    })),
  };
}
