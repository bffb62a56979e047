import { closeSync, openSync, readSync, statSync } from 'node:fs';

import { decodeLeniently, readTextFile } from '../../util/index.ts';
import { FormatError, upgradeFuzzResult } from '../../upgrade/index.ts';
import { CommandError } from '../io/exit-codes.ts';

/**
 * The kinds of JSON that splitbrain writes and users may pass back: the output of `fuzz --json` or
 * `merge --json`, the output of `run --json` or `replay --json`, and a run folder's `run.json`.
 */
export type ResultKind = 'campaign' | 'verdicts' | 'run record';

const PREFIXES: readonly (readonly [ResultKind, RegExp])[] = [
  ['campaign', /^\s*\{\s*"format"\s*:\s*"splitbrain-fuzz\//],
  ['verdicts', /^\s*\{\s*"runs"\s*:\s*\[/],
  ['run record', /^\s*\{\s*"splitbrain"\s*:\s*"[^"]*",\s*"node"\s*:/],
];
const SNIFFED_BYTES = 200;

/** Detects the kind from the first bytes of the file. Returns null for anything else. */
export function detectResultKind(file: string): ResultKind | null {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return null;
  const bytes = Buffer.alloc(SNIFFED_BYTES);
  const descriptor = openSync(file, 'r');
  const size = readSync(descriptor, bytes, 0, SNIFFED_BYTES, 0);
  closeSync(descriptor);
  const text = decodeLeniently(bytes.subarray(0, size));
  return PREFIXES.find(([, prefix]) => prefix.test(text))?.[0] ?? null;
}

/** The fields that both kinds of printed result have for a run. */
interface PrintedRun {
  readonly scenario: string;
  readonly seed: string;
  /** Present only for a campaign's failure. */
  readonly signature?: string;
  readonly reproduce: string;
}

interface PrintedCampaign {
  readonly seedRange: string;
  readonly buckets: readonly PrintedRun[];
}

const MAX_LISTED_RUNS = 10;

/**
 * Rejects JSON output that was passed in place of a run or a scenario.
 * @throws CommandError that lists the commands to use instead.
 */
export function rejectResultFile(file: string, command: 'replay' | 'report' = 'replay'): void {
  const kind = detectResultKind(file);
  if (kind !== 'campaign' && kind !== 'verdicts') return;
  if (kind === 'verdicts') {
    const data = parseResultFile(file) as { readonly runs: readonly PrintedRun[] };
    throw new CommandError(
      `${file} is the output of \`run --json\`, which has results but not the run itself. In the scenario's project, use:${formatRunCommands(data.runs, command)}`,
    );
  }
  const data = readFuzzResult(file) as PrintedCampaign;
  const what = `${file} is the output of \`fuzz --json\` for seeds ${data.seedRange}`;
  throw new CommandError(
    data.buckets.length === 0
      ? `${what}, and none of them failed. Pass the scenario, and one of those seeds with --seed`
      : `${what}, not a run. To open a failing seed, use this in the folder where it ran:${formatRunCommands(data.buckets, command)}`,
  );
}

function formatRunCommands(runs: readonly PrintedRun[], command: 'replay' | 'report'): string {
  const shown = runs.slice(0, MAX_LISTED_RUNS).map(({ scenario, seed, signature, reproduce }) => {
    const failure = signature === undefined ? '' : `: ${signature}`;
    return `\n  ${adaptCommand(command, reproduce)}\n    ${scenario} seed ${seed}${failure}`;
  });
  const more = runs.length - shown.length;
  return shown.join('') + (more > 0 ? `\n  and ${more} more` : '');
}

/**
 * Converts a `replay` command to a `report` command, unless it uses options that only `replay` has.
 */
function adaptCommand(command: 'replay' | 'report', reproduce: string): string {
  if (command === 'replay' || / --(?:swarm|strategy|without) /.test(reproduce)) return reproduce;
  return reproduce.replace(' replay ', ' report ').replace(/ --expect [0-9a-f]+/, '');
}

/**
 * Reads the output of `fuzz --json` or `merge --json`, without validating it.
 * @throws CommandError if it is truncated or has another format.
 */
export function readFuzzResult(file: string): unknown {
  try {
    return upgradeFuzzResult(parseResultFile(file));
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    throw new CommandError(`${file}: ${error.message}`);
  }
}

function parseResultFile(file: string): unknown {
  try {
    return JSON.parse(readTextFile(file));
  } catch (error) {
    throw new CommandError(
      `${file}: ${(error as Error).message}. It looks like --json output that was truncated`,
    );
  }
}
