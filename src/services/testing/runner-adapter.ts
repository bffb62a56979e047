// Overview: The test runner integration. `sim-test.ts` implements `simTest()`, which runs a test
// body once per seed (`body-runner.ts`) with the `sim` object from `sim-world.ts`, and
// `campaign-test.ts` implements `campaign()`. A failing seed is converted to a scenario
// (`test-run.ts`), shrunk, and formatted by `test-failure.ts`. This file binds both functions to a
// specific runner.

// Node.js binds the named exports at the first import, which must precede the guard's wrappers.
import 'node:process';
import { relative, sep } from 'node:path';

import type { AdapterTestOptions } from './adapter-test.ts';
import { createCampaignTest } from './campaign-test.ts';
import type { CampaignTestOptions } from './check-campaign.ts';
import { isCi, type RegisterTest } from './runner.ts';
import { createSimTest, type SimTestOptions } from './sim-test.ts';
import type { SimWorld } from './sim-world.ts';
import { formatCampaignFailure, formatSeedFailure, type RerunTest } from './test-failure.ts';
import { AmbientGuard } from '../../sim/index.ts';
import { escapePattern, quoteShellArgument } from '../../util/index.ts';

// Every entry point loads this module before any user file, so references that user code takes to
// built-in functions are already guarded.
AmbientGuard.prepare();

/** Connects splitbrain to a test runner. */
export interface TestRunnerAdapter {
  /** Registers one test with the runner. */
  readonly register: RegisterTest;
  /** Returns the shell command that runs the named test again. */
  readonly rerun: RerunTest;
}

/** The type of `simTest`. */
export interface SimTest {
  (name: string, options: AdapterTestOptions, body?: (sim: SimWorld) => unknown): void;
  (name: string, options: SimTestOptions, body: (sim: SimWorld) => unknown): void;
}

/** The type of `campaign`. */
export type CampaignTest = (
  name: string,
  scenario: string | URL,
  options?: CampaignTestOptions,
) => void;

/**
 * Creates `simTest` for a test runner that has no entry point in splitbrain.
 *
 * @example
 * const simTest = simTestWith({
 *   register: (name, body, timeoutMs) => it(name, body).timeout(timeoutMs),
 *   rerun: (name) => `npx mocha --grep '${name}'`,
 * });
 */
export function simTestWith(adapter: TestRunnerAdapter): SimTest {
  return createSimTest(
    adapter.register,
    (failed) => formatSeedFailure(failed, adapter.rerun, isCi(process.env)),
    process.env,
    (failed) => formatCampaignFailure(failed, adapter.rerun, isCi(process.env)),
  );
}

/** Creates `campaign` for a test runner that has no entry point in splitbrain. */
export function campaignWith(adapter: TestRunnerAdapter): CampaignTest {
  return createCampaignTest(
    adapter.register,
    (failed) => formatCampaignFailure(failed, adapter.rerun, isCi(process.env)),
    process.env,
  );
}

/**
 * Returns the shell command that reruns one test of a file:
 * `npx jest -t "one holder" lock.test.ts`.
 */
export function formatRerunCommand(command: readonly string[], name: string, file = ''): string {
  // Runners treat the name as a regular expression.
  const pattern = escapePattern(name);
  const path = file === '' ? [] : [relative(process.cwd(), file).replaceAll(sep, '/')];
  return [...command, pattern, ...path].map((arg) => quoteShellArgument(arg)).join(' ');
}

export type { CampaignTestOptions } from './check-campaign.ts';
export type { SimTestOptions } from './sim-test.ts';
export type { Happening, SimWorld } from './sim-world.ts';
export type { NodeSource } from '../../scenario/index.ts';
