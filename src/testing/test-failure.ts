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
import { isError } from '../util/to-error.ts';
import { EXPECTATIONS } from './test-protocol.ts';

const WIDTH = 100;

/** Returns the command that reruns a test, without the `SPLITBRAIN_SEED=7 ` prefix. */
export type RerunTest = (name: string) => string;

/**
 * Formats a failed campaign: the violation, its causes, the shrunk run, the nearest passing run,
 * and the command that reproduces it.
 */
export function campaignFailure(failed: FailedCampaign, rerun: RerunTest): string {
  const { name, subject, result, bucket, shrunk, run } = failed;
  const count = `${formatFailureName(bucket.signature, bucket.sentence)}: ${bucket.count} of ${result.tally.runs} runs, shortest seed ${bucket.seed}`;
  // A protocol that was passed as an object has no file, so the CLI could not load a saved run.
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

/** Formats a failing `simTest` seed in the same layout as {@link formatCampaignFailure}. */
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
  /** The files that define the protocol, or null if no file does. */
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
    omitMisleadingVerdicts(told, shrunk !== null),
    PLAIN,
    false,
    reproduce,
  );
  const chain = chainLines(compileDocument(smallest), told.seed, WIDTH);
  return [
    // A test runner would parse `at` lines in the message as the error's own stack frames.
    ...story.map((line) => line.replace(/^( +)at (?=.*:\d+:\d+\)?$)/, '$1in ')),
    ...(chain.length === 0 ? [] : [...chain, '']),
    ...(shrunk === null || isAsItWas(shrunk) ? [] : [...shrinkStory(shrunk), '']),
    ...counts,
    ...again,
    ...(modules === null ? [] : openingLines(told, smallest, modules)),
  ].join('\n');
}

/**
 * Shrinking removes clients and faults on purpose, so advice on what the shrunk run leaves untested
 * would mislead. The body's assertions never ran if the run failed, so they must not count as
 * passed.
 */
function omitMisleadingVerdicts(run: RunResult, isShrunk: boolean): RunResult {
  const properties = run.properties.filter(
    ({ name, verdict }) =>
      !(isShrunk && verdict === 'vacuous') && !(name === EXPECTATIONS && verdict === 'holds'),
  );
  return { ...run, properties, figures: run.figures };
}

/** Returns whether shrinking changed nothing and there are no faults to explain. */
function isAsItWas({ before, after }: ShrinkResult): boolean {
  return before.faults === 0 && before.events === after.events;
}

/** Saves the run as `splitbrain run` does, and returns the lines that explain how to inspect it. */
function openingLines(run: RunResult, { document }: Subject, modules: readonly string[]): string[] {
  try {
    // `scenario.file` is the test file, which must not be recorded as a scenario file.
    const scenario = { ...run.scenario, file: null };
    // `figures` is a lazy getter that the spread does not copy.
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

/** Formats a failure that could not be rerun as a scenario. */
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
  const stack = isError(error.cause) ? userFrames(error.cause)[0] : undefined;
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
