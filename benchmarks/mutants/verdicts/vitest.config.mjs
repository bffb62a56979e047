// Runs the files that `run-tests.mjs` names, in their order, and logs a line of JSON for each.
import { appendFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

import { mergeConfig } from 'vitest/config';
import { BaseSequencer } from 'vitest/node';

import shared from '../../../test/support/shared-config.ts';
import { ROOT } from './areas.mjs';

const { files, log } = JSON.parse(process.env['SPLITBRAIN_MUTANT_JOB']);
const toFile = ({ moduleId }) => relative(ROOT, moduleId).replaceAll(sep, '/');

class ListSequencer extends BaseSequencer {
  async sort(specifications) {
    return specifications.toSorted((a, b) => files.indexOf(toFile(a)) - files.indexOf(toFile(b)));
  }
}

const reporter = {
  onTestModuleEnd(module) {
    const [failed] = module.children.allTests('failed');
    const { duration, collectDuration } = module.diagnostic();
    const row = {
      name: toFile(module),
      ms: Math.round(duration + collectDuration),
      ...module.meta(),
      failure: failed?.fullName ?? module.errors()[0]?.message,
    };
    appendFileSync(log, `${JSON.stringify(row)}\n`);
  },
};

const config = mergeConfig(shared, {
  root: ROOT,
  test: {
    include: files,
    maxWorkers: 1,
    execArgv: ['--max-old-space-size=2048'],
    sequence: { sequencer: ListSequencer },
    setupFiles: [join(import.meta.dirname, 'record-reach.mjs')],
  },
});
config.test.reporters = [reporter];

export default config;
