import { existsSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { packageVersion, selectGeneration } from '../../report/index.ts';
import type { RunOrigin } from '../../scenario/index.ts';
import {
  generateDocument,
  recordExpectation,
  toSnapshot,
  withDocument,
  withExplicitFaults,
  withPlannedFaults,
  type Expectation,
  type Expected,
  type Failure,
  type RunPlan,
  type Subject,
} from '../../search/index.ts';
import type { Fault } from '../../sim/index.ts';
import { isInput, omit, readTextFile, realPath, slugify, writeOutput } from '../../util/index.ts';
import { readExpectation, type CorpusFile } from '../inputs/corpus-files.ts';
import { readText } from '../inputs/find-scenarios.ts';
import { writeCorpusScenario } from './corpus-scenario.ts';
import { recordShell } from './recorded-shell.ts';
import { describeSource } from './run-source.ts';
import { writeScenarioText } from './scenario-files.ts';
import { CORPUS_FILE } from '../io/output-kinds.ts';

/** The failing run that `shrink` or `corpus add` starts from. */
export interface OpenedFailure {
  readonly subject: Subject;
  readonly seed: string;
  readonly schedule: readonly Fault[] | null;
  readonly origin: RunOrigin;
}

export interface EntryOptions {
  readonly dir: string;
  /** If an entry of another bug has this name, a number is added, unless `replaces` is set. */
  readonly name: string;
  readonly replaces?: boolean;
  readonly expected: Expected;
  /** Selects the violations that other entries stand for. */
  readonly isKnown?: (failure: Failure) => boolean;
  /** The text of the scenario, if it is to be copied with its comments. */
  readonly text?: string | null;
}

export interface SavedEntry {
  readonly name: string;
  readonly file: string;
  readonly violations: NonNullable<Expectation['violations']>;
  readonly expectation: Expectation;
}

/**
 * Saves a run of a campaign. It runs the scenario, so call it from `onNextMacrotask`.
 * @throws CampaignError if the run has no violation.
 */
export function saveCampaignRun(
  subject: Subject,
  seed: string,
  plan: RunPlan,
  options: EntryOptions,
): SavedEntry {
  const generated = withDocument(subject, generateDocument(subject, seed, plan));
  const origin = { source: describeSource(subject, selectGeneration(plan)) };
  const name = slugify(options.name, 80);
  return saveEntry({ subject: generated, seed, schedule: null, origin }, { ...options, name });
}

/** Writes the two files of a corpus entry. */
export function saveEntry(failure: OpenedFailure, options: EntryOptions): SavedEntry {
  const { dir, expected, isKnown, text = null } = options;
  const planned = withPlannedFaults(failure.subject, failure.seed, failure.schedule);
  const { subject, seed } = planned ?? failure;
  const schedule = planned === null ? failure.schedule : null;
  const written = { ...omit(subject.document, 'origin'), seed };
  const document = schedule === null ? written : withExplicitFaults(written, schedule);
  const { source, original } = failure.origin;
  const file = source.file && relative(realPath(dir), resolve(source.file)).replaceAll(sep, '/');
  const recorded = recordExpectation(
    withDocument(subject, document),
    seed,
    expected,
    packageVersion(),
    {
      source: { ...source, file },
      original: original ?? (schedule === null ? undefined : toSnapshot(written)),
      isKnown,
    },
  );
  const { environment } = recorded;
  const expectation = {
    ...recorded,
    ...(environment && { environment: { ...environment, ...recordShell() } }),
  };
  const name = options.replaces === true ? options.name : findFreeName(options, expectation);
  const scenarioFile = join(dir, `${name}.yaml`);
  const expectFile = join(dir, `${name}.expect.json`);
  const isSameBug =
    !existsSync(expectFile) || readExpectation({ expectFile }).property === expectation.property;
  const ownText = planned === null ? text : null;
  writeCorpusScenario(scenarioFile, { ...document, name }, ownText, isSameBug);
  writeExpectation(expectFile, expectation);
  return { name, file: scenarioFile, violations: expectation.violations!, expectation };
}

function writeExpectation(file: string, expectation: Expectation): void {
  writeOutput(file, CORPUS_FILE, `${JSON.stringify(expectation, null, 2)}\n`);
}

/** Both files have the version of the expectation, so an upgraded scenario is written with it. */
export function updateEntry({ scenarioFile, expectFile }: CorpusFile, entry: Expectation): void {
  const text = readText(scenarioFile);
  if (text !== readTextFile(scenarioFile)) writeScenarioText(scenarioFile, text, CORPUS_FILE);
  writeExpectation(expectFile, entry);
}

/** Two bugs can have the same violations, so only the same run replaces an entry. */
function findFreeName({ dir, name }: EntryOptions, added: Expectation): string {
  for (let number = 1; ; number += 1) {
    const candidate = number === 1 ? name : `${name}-${number}`;
    const expectFile = join(dir, `${candidate}.expect.json`);
    if (!existsSync(expectFile)) {
      const scenarioFile = join(dir, `${candidate}.yaml`);
      if (existsSync(scenarioFile) && !isInput(scenarioFile)) continue;
      return candidate;
    }
    const { hash, violations } = readExpectation({ expectFile });
    const hasSameViolations =
      violations === null || isDeepStrictEqual(violations, added.violations);
    if (hash === added.hash && hasSameViolations) return candidate;
  }
}
