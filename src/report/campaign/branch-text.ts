import { posix } from 'node:path';

import {
  getStrategy,
  isErrorHandler,
  listBranches,
  type Branch,
  type CampaignResult,
} from '../../search/index.ts';
import { alignLeft, measureWidest } from '../../util/index.ts';
import { readSourceLines } from '../read-sources.ts';
import { formatCommand, type CommandOptions } from '../replay-command.ts';
import { formatCount, visible } from '../text/format.ts';
import { selectSubject } from './bucket-text.ts';

const MAX_LISTED = 5;
const MAX_LISTED_VERBOSE = 20;
const MIN_TEXT_LENGTH = 30;

/** Names the most important branches that no run reached. */
export function formatUnreachedBranches(
  { tally, plan }: Pick<CampaignResult, 'tally' | 'plan'>,
  isVerbose: boolean,
  width: number,
): string[] {
  const branches = listBranches(tally);
  const missed = branches.filter(({ runs }) => runs === 0);
  const count = `${branches.length - missed.length} of ${branches.length} reached`;
  // Error handlers have their own list on request.
  const candidates = missed
    .filter((one) => !one.isInUnreached && !(plan.errorHandlers === true && isErrorHandler(one)))
    .sort((a, b) => b.priority - a.priority);
  const { branchRuns = 0, runs } = tally;
  if (branchRuns === 0 || branches.length === 0) return [];
  const scope = branchRuns < runs ? `, recorded in ${branchRuns} of ${runs} runs` : '';
  if (candidates.length === 0) return isVerbose ? ['', `  Branches: ${count}${scope}`] : [];
  const listed = candidates.slice(0, isVerbose ? MAX_LISTED_VERBOSE : MAX_LISTED);
  const more = missed.length - listed.length;
  return [
    '',
    `  Branches that no run reached (${count}${scope})`,
    ...formatRows(listed, describeBranch, width),
    ...(more === 0 ? [] : [`    and ${more} more (--json and --lcov list them all)`]),
  ];
}

/** The list of `--error-handlers`. */
export function formatUnreachedHandlers(
  { tally }: Pick<CampaignResult, 'tally'>,
  width: number,
): string[] {
  if (tally.branches === undefined) return [];
  const handlers = listBranches(tally).filter(isErrorHandler);
  if (handlers.length === 0) return ['', '  Error handlers: none found in your own files'];
  const missed = handlers.filter(({ runs }) => runs === 0);
  const count = `${handlers.length - missed.length} of ${handlers.length} ran`;
  if (missed.length === 0) return ['', `  Error handlers: ${count}`];
  const more = missed.length - MAX_LISTED_VERBOSE;
  return [
    '',
    `  Error handlers that never ran (${count})`,
    ...formatRows(missed.slice(0, MAX_LISTED_VERBOSE), ({ kind }) => kind, width),
    ...(more > 0 ? [`    and ${more} more (--json lists them all)`] : []),
  ];
}

/**
 * Suggests as many seeds again, if the second half of the seeds reached a branch that the first did
 * not. `options` are those of the campaign that choose its runs.
 */
export function suggestMoreSeeds(result: CampaignResult, options: CommandOptions = {}): string[] {
  const { header, plan, tally, seedsDone } = result;
  // A merge has a range for each of its parts.
  const ranges = header.seeds.split(' ').map((text) => /^(\d{1,14})\.\.(\d{0,14})$/.exec(text));
  // The seeds after those of a shard belong to the next shard, and a plan has its own remainder.
  if (header.shard !== null || getStrategy(plan.strategy).wholePlan !== undefined) return [];
  if (!ranges.every((range) => range !== null)) return [];
  const from = Math.min(...ranges.map((range) => Number(range[1])));
  const isComplete = result.ended === 'complete' && ranges.every((range) => range[2] !== '');
  const next = isComplete
    ? Math.max(...ranges.map((range) => Number(range[2]))) + 1
    : from + seedsDone;
  const half = Math.floor((next - from) / 2);
  const branches = listBranches(tally);
  const late = branches.flatMap(({ first }) =>
    (first?.number ?? -1) >= next - half ? [first!] : [],
  );
  if (half === 0 || late.length === 0 || branches.every(({ runs }) => runs > 0)) return [];
  const seeds = `${next}..${2 * next - from - 1}`;
  const count = `${late.length} ${late.length === 1 ? 'branch' : 'branches'}`;
  return [
    '',
    `  The search was still reaching new branches: ${count} first ran in the last ${formatCount(half, 'seed')}. Continue with:`,
    ...[...new Set(late.map(({ scenario }) => scenario))].map((scenario) => {
      const selector = { ...selectSubject(result, scenario), swarm: plan.swarm };
      return `    ${formatCommand('fuzz', selector, { ...options, seeds })}`;
    }),
  ];
}

/** As in other reports, a file outside the working directory has only its name. */
export function shortenPath(file: string): string {
  return file.startsWith('../') ? posix.basename(file) : file;
}

/** A line such as `} else {` says little without the next one. */
function describeBranch({ file, line, firstLine, column, kind }: Branch): string {
  const lines = readSourceLines(file);
  const text = [...new Set([line, firstLine])].map((number) => lines?.[number - 1]?.trim() ?? '');
  if (text[0] === '') return kind;
  return `${kind === 'conditional' ? `(column ${column}) ` : ''}${text.join(' ')}`;
}

function formatRows(
  branches: readonly Branch[],
  describe: (branch: Branch) => string,
  width: number,
): string[] {
  const places = branches.map(({ file, line }) => `${visible(shortenPath(file))}:${line}`);
  const placeWidth = measureWidest(places);
  const room = Math.max(MIN_TEXT_LENGTH, width - placeWidth - 6);
  return branches.map((branch, index) => {
    const text = visible(describe(branch).replaceAll('\t', ' '));
    const shown = text.length > room ? `${text.slice(0, room - 3).toWellFormed()}...` : text;
    return `    ${alignLeft(places[index]!, placeWidth)}  ${shown}`;
  });
}
