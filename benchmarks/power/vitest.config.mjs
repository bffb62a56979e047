// checkout.mjs copies this into the clone. It runs the given files in their
// order, until one fails.
import { appendFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';

import { mergeConfig } from 'vitest/config';
import { BaseSequencer } from 'vitest/node';

import shared from '../../test/support/shared-config.ts';

const { files, log } = JSON.parse(process.env['SPLITBRAIN_POWER_JOB']);
const toFile = ({ moduleId }) => relative('.', moduleId);

class ListSequencer extends BaseSequencer {
  async sort(specifications) {
    return specifications.toSorted((a, b) => files.indexOf(toFile(a)) - files.indexOf(toFile(b)));
  }
}

const reporter = {
  onTestModuleEnd(module) {
    const [failed] = module.children.allTests('failed');
    const test = failed?.fullName ?? module.errors()[0]?.message;
    appendFileSync(log, `${JSON.stringify({ file: toFile(module), test })}\n`);
  },
};

const config = mergeConfig(shared, {
  test: {
    include: files,
    maxWorkers: 1,
    bail: 1,
    sequence: { sequencer: ListSequencer },
    setupFiles: [resolve('test/support/unload-user-code.ts')],
  },
});
config.test.reporters = [reporter];

export default config;
