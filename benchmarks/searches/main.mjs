// `npm run bench:searches`: the systematic searches that take hours, in resumable shards.
import { readFileSync } from 'node:fs';

import { runLogged } from '../../tools/release/command.mjs';
import { SIMULATOR } from '../../tools/release/inputs.mjs';
import { runStepCommand } from '../../tools/release/step-command.mjs';

const SEARCHES = JSON.parse(readFileSync(new URL('searches.json', import.meta.url), 'utf8'));
/** A shard of the soak takes about 15 CPU seconds, so one of these takes about five minutes. */
const SOAK_SHARDS_PER_STEP = 20;

function listShardSteps([scenario, { depth, shards }]) {
  const count = Math.ceil(shards / SOAK_SHARDS_PER_STEP);
  return Array.from({ length: count }, (_, index) => {
    const args = `fuzz ${scenario} --depth ${depth} --shard ${index + 1}/${count} --no-state --workers 0`;
    return {
      name: `${scenario}/${index + 1}-of-${count}`,
      inputs: [SIMULATOR],
      settings: args,
      async run(log) {
        await runLogged(log, [process.execPath, 'bin/splitbrain.js', ...args.split(' ')]);
      },
    };
  });
}

await runStepCommand({
  script: 'bench:searches',
  listSteps: () => Object.entries(SEARCHES).flatMap(listShardSteps),
  folder: '.cache/searches',
  notIncluded: 'pairs of faults in the standard suites',
  summarizesSelection: true,
});
