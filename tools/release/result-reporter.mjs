// The Vitest reporter of `runTestFiles`. It stores the result of each file as soon as the file ends.
import { readFileSync } from 'node:fs';
import { relative, sep } from 'node:path';

import { forgetResults, storeResult } from './progress.mjs';
import { OTHER_TIER } from './soak-variants.mjs';

const getFile = ({ moduleId }) => relative('.', moduleId).replaceAll(sep, '/');

const listTests = (module, state) =>
  [...module.children.allTests(state)].filter((test) => test.result().note !== OTHER_TIER);

export function listSkipReasons(module) {
  const counts = new Map();
  for (const test of listTests(module, 'skipped')) {
    const declared = test.options.mode === 'skip' ? test.meta().skipReason : undefined;
    const reason = test.result().note ?? declared ?? 'no reason given';
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  return [...counts].map(([reason, count]) => `skipped ${count} in ${getFile(module)}: ${reason}`);
}

function summarizeModule(module) {
  const select = (state) => listTests(module, state);
  const [passed, failed, skipped, pending] = ['passed', 'failed', 'skipped', 'pending'].map(select);
  const { duration, collectDuration } = module.diagnostic();
  const result = {
    notes: listSkipReasons(module),
    tests: { passed: passed.length, failed: failed.length, skipped: skipped.length },
    durationMs: Math.round(duration + collectDuration),
    cpuSeconds: module.meta().cpuSeconds,
  };
  if (failed.length === 0 && pending.length === 0 && ['passed', 'skipped'].includes(module.state()))
    return { ...result, status: passed.length > 0 ? 'passed' : 'skipped' };
  // A failed import, hook or obsolete snapshot fails the file, but no test.
  const notes = failed.map((test) => `FAIL ${test.fullName}`);
  const errors = module.errors().map(({ message }) => message.split('\n')[0]);
  return {
    ...result,
    status: 'failed',
    notes: [...notes, ...errors],
    tests: { ...result.tests, failed: Math.max(1, failed.length) },
  };
}

export default class ResultReporter {
  #plan;
  #vitest;
  /** The steps that have ended without a failure, by the paths of their files. */
  #stored = new Map();
  /** The paths of the files that have a process of their own. */
  #isolated = new Set();
  #isCancelled = false;

  constructor({ plan = JSON.parse(readFileSync(process.env.SPLITBRAIN_TEST_PLAN, 'utf8')) } = {}) {
    this.#plan = plan;
  }

  onInit(vitest) {
    this.#vitest = vitest;
    // Vitest reports the remaining tests of a cancelled file as skipped.
    vitest.onCancel(() => (this.#isCancelled = true));
  }

  onTestModuleQueued({ moduleId, project }) {
    if (project.config.isolate) this.#isolated.add(moduleId);
  }

  onTestModuleEnd(module) {
    const step = this.#plan.steps.find(({ file }) => file === getFile(module));
    if (step === undefined || this.#isCancelled) return;
    const result = { name: step.name, key: step.key, ...summarizeModule(module) };
    storeResult(this.#plan.folder, result);
    if (result.status !== 'failed') this.#stored.set(module.moduleId, step);
    this.onTestRunEnd();
  }

  onTestRunEnd() {
    for (const { VITEST_TEST_PATH: running } of this.#vitest.state.getUnhandledErrors())
      for (const [path, step] of this.#stored)
        if (this.#mayHaveCaused(path, running)) {
          forgetResults([step], this.#plan);
          this.#stored.delete(path);
        }
  }

  /** An unhandled error may come from any earlier file of the process in which it was thrown. */
  #mayHaveCaused(path, running) {
    if (running === undefined || running === path) return true;
    return !this.#isolated.has(running) && !this.#isolated.has(path);
  }
}
