import { writeScenario } from '../search/documents/write-scenario.ts';
import { compileDocument, withDocument, type Subject } from '../search/documents/document.ts';
import type { ShrinkResult } from '../search/shrink/shrink.ts';
import type { FailedCampaign } from './campaign-test.ts';
import type { FailedSeed } from './sim-test.ts';
import { BrokenRule } from './sim-world.ts';
import { userFrames } from './user-frames.ts';
import type { RunResult } from '../scenario/run/run-result.ts';
import { fileOfProtocol, PROTOCOLS } from '../scenario/registry.ts';
import { formatDuration } from '../scenario/spec/units.ts';
import { wrapMessage, PLAIN, wrap, SHORT_HASH_DIGITS } from '../report/text/format.ts';
import { shellWord } from '../report/reproduce-words.ts';
import { writeRunFiles } from '../report/run-files.ts';
import { runStory } from '../report/text/run-text.ts';
import { chainLines } from '../report/show/chain-lines.ts';
import { shrinkStory } from '../report/campaign/shrink-text.ts';
import { formatFailureName } from '../report/text/verdict-text.ts';

const WIDTH = 100;

/** How a test is run again: the part after `SPLITBRAIN_SEED=7 `. */
export type RerunTest = (name: string) => string;

/** A failed campaign in the frame of every failure: what, how it came, the smallest run, the passing twin, how to repeat it. */
export function campaignFailure(failed: FailedCampaign, rerun: RerunTest): string {
  const { name, subject, result, bucket, shrunk, run } = failed;
  const count = `${formatFailureName(bucket.signature, bucket.sentence)}: ${bucket.count} of ${result.tally.runs} runs, shortest seed ${bucket.seed}`;
  // People's own protocols were given as objects: no command could find them again.
  const isKnown =
    PROTOCOLS[subject.document.protocol] === subject.protocols[subject.document.protocol];
  const code = fileOfProtocol(subject.document.protocol);
  const modules = code === null ? [] : [code];
  return failureText(
    { subject, run, shrunk, modules: isKnown ? modules : null },
    [`  ${count}`],
    `SPLITBRAIN_SEED=${shellWord(bucket.seed)} ${rerun(name)}`,
  );
}

/** A failing seed of people's own nodes, in the same frame. */
export function seedFailure(failed: FailedSeed, rerun: RerunTest): string {
  const { name, world, explained } = failed;
  const reproduce = `SPLITBRAIN_SEED=${shellWord(world.seed)} ${rerun(name)}`;
  if (typeof explained === 'string') return plainFailure(failed, explained, reproduce);
  return failureText({ ...explained, modules: [explained.subject.file] }, [], reproduce);
}

interface Failure {
  readonly subject: Subject;
  readonly run: RunResult;
  readonly shrunk: ShrinkResult | null;
  /** Where the protocol comes from; null: no file has it. */
  readonly modules: readonly string[] | null;
}

function failureText(
  { subject, run, shrunk, modules }: Failure,
  counts: readonly string[],
  reproduce: string,
): string {
  const smallest = shrunk === null ? subject : withDocument(subject, shrunk.document);
  const told = shrunk?.result ?? run;
  const { story, again } = runStory(
    shrunk === null ? told : withoutVacuous(told),
    PLAIN,
    false,
    reproduce,
  );
  const chain = chainLines(compileDocument(smallest), told.seed, WIDTH);
  return [
    // A runner would take frames of the text for those of the error.
    ...story.map((line) => line.replace(/^( +)at (?=.*:\d+:\d+\)?$)/, '$1in ')),
    ...(chain.length === 0 ? [] : [...chain, '']),
    ...(shrunk === null || isAsItWas(shrunk) ? [] : [...shrinkStory(shrunk), '']),
    ...counts,
    ...again,
    ...(modules === null ? [] : openingLines(told, smallest, modules)),
  ].join('\n');
}

/** Shrinking removes clients and faults on purpose, so advice on what the shrunk run leaves untested would mislead. */
function withoutVacuous(run: RunResult): RunResult {
  const properties = run.properties.filter(({ verdict }) => verdict !== 'vacuous');
  return { ...run, properties, figures: run.figures };
}

/** Nothing could go, and there is no fault to speak of. */
function isAsItWas({ before, after }: ShrinkResult): boolean {
  return before.faults === 0 && before.events === after.events;
}

/** Leaves the run as `splitbrain run` would, and says how to look at it. */
function openingLines(run: RunResult, { document }: Subject, modules: readonly string[]): string[] {
  try {
    // The file is the test's, not the scenario's.
    const scenario = { ...run.scenario, file: null };
    // The figures are measured when they are asked for, and no copy has them by itself.
    const copy = { ...run, scenario, figures: run.figures };
    const folder = writeRunFiles(copy, writeScenario(document), modules);
    return [
      `  Inspect     npx splitbrain report ${shellWord(folder)}`,
      '              (replay -v, show, diff and export also accept this path, or last-failed)',
    ];
  } catch (error) {
    return [`  (could not save the run: ${(error as Error).message})`];
  }
}

/** Of a run that cannot be told as a scenario's: what is known of it. */
function plainFailure(
  { name, world, error }: FailedSeed,
  reason: string,
  reproduce: string,
): string {
  const { seed, result } = world;
  const facts =
    result === null
      ? []
      : [
          `${formatDuration(result.virtualUs)} virtual`,
          `trace ${result.hash.slice(0, SHORT_HASH_DIGITS)}, reproduced twice`,
        ];
  const rule =
    error instanceof BrokenRule ? ` › ${formatFailureName(error.rule, error.message)}` : '';
  const broken = result?.broken ?? null;
  const stack = error.cause instanceof Error ? userFrames(error.cause)[0] : undefined;
  return [
    [`✗ ${name}${rule}`, `seed ${seed}`, ...facts].join('   '),
    '',
    ...wrapMessage(error.message, WIDTH - 2).map((line) => `  ${line}`.trimEnd()),
    ...(broken === null
      ? []
      : [`    At event ${broken.event}, ${formatDuration(broken.timeUs)} into the run.`]),
    ...(stack === undefined ? [] : [`    ${stack.trim()}`]),
    '',
    ...wrap(`The run was not shrunk or traced: ${reason}`, WIDTH - 2, '').map(
      (line) => `  ${line}`,
    ),
    `  Reproduce   ${reproduce}`,
  ].join('\n');
}
