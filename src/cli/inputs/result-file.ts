import { closeSync, openSync, readSync, statSync } from 'node:fs';

import { readTextFile } from '../../util/text/decode-text.ts';
import { TextStream } from '../../util/text/text-stream.ts';
import { CommandError } from '../io/exit-codes.ts';

/**
 * JSON that splitbrain wrote and that people hand back to it: what `fuzz --json` or `merge --json` printed, what `run --json` or
 * `replay --json` printed, or the `run.json` of a run folder.
 */
export type ResultKind = 'campaign' | 'verdicts' | 'run record';

const BEGINNINGS: readonly (readonly [ResultKind, RegExp])[] = [
  ['campaign', /^\s*\{\s*"format"\s*:\s*"splitbrain-fuzz\//],
  ['verdicts', /^\s*\{\s*"runs"\s*:\s*\[/],
  ['run record', /^\s*\{\s*"splitbrain"\s*:\s*"[^"]*",\s*"node"\s*:/],
];
const SNIFFED_BYTES = 200;

/** Told by how the file begins; null: it is none of these, or no file. */
export function resultKind(file: string): ResultKind | null {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return null;
  const bytes = Buffer.alloc(SNIFFED_BYTES);
  const descriptor = openSync(file, 'r');
  const size = readSync(descriptor, bytes, 0, SNIFFED_BYTES, 0);
  closeSync(descriptor);
  const head = bytes.subarray(0, size);
  try {
    const text = new TextStream(head).write(head).toString('utf8');
    return BEGINNINGS.find(([, beginning]) => beginning.test(text))?.[0] ?? null;
  } catch {
    return null; // No text at all: whoever reads it as something else says so.
  }
}

/** What both kinds of printed results have of a run. */
interface ToldRun {
  readonly scenario: string;
  readonly seed: string;
  /** Of a campaign's failure. */
  readonly signature?: string;
  readonly reproduce: string;
}

interface ToldCampaign {
  readonly seedRange: string;
  readonly buckets: readonly ToldRun[];
}

const MOST_RUNS = 10;

/**
 * For where a run or a scenario is expected: printed results name runs, and hold none. @throws CommandError with the lines to
 * type instead, when the file is such a one.
 */
export function refuseResults(file: string, command: 'replay' | 'report' = 'replay'): void {
  const kind = resultKind(file);
  if (kind !== 'campaign' && kind !== 'verdicts') return;
  const data = parsed(file);
  if (kind === 'verdicts')
    throw new CommandError(
      `${file} has the verdicts that \`run --json\` printed, and not the run. Where its scenario is, type${runLines(data.runs, command)}`,
    );
  const what = `${file} is what \`fuzz --json\` printed of seeds ${data.seedRange}`;
  throw new CommandError(
    data.buckets.length === 0
      ? `${what}: none of them failed. Name a scenario, and with --seed one of these`
      : `${what}, and has no run. For one that failed, type in the folder where it ran${runLines(data.buckets, command)}`,
  );
}

function runLines(runs: readonly ToldRun[], command: 'replay' | 'report'): string {
  const shown = runs.slice(0, MOST_RUNS).map(({ scenario, seed, signature, reproduce }) => {
    const failure = signature === undefined ? '' : `: ${signature}`;
    return `\n  ${lineFor(command, reproduce)}\n    ${scenario} seed ${seed}${failure}`;
  });
  const more = runs.length - shown.length;
  return shown.join('') + (more > 0 ? `\n  and ${more} more` : '');
}

/** A report takes the same words, but for the hash, and for what only `replay` draws or leaves out. */
function lineFor(command: 'replay' | 'report', reproduce: string): string {
  if (command === 'replay' || / --(?:swarm|strategy|without) /.test(reproduce)) return reproduce;
  return reproduce.replace(' replay ', ' report ').replace(/ --expect [0-9a-f]+/, '');
}

function parsed(file: string): { readonly runs: readonly ToldRun[] } & ToldCampaign {
  try {
    return JSON.parse(readTextFile(file)) as { readonly runs: readonly ToldRun[] } & ToldCampaign;
  } catch (error) {
    throw new CommandError(
      `${file}: ${(error as Error).message}. It begins as what --json prints, and may be cut off`,
    );
  }
}
