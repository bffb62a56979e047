import type { Command } from 'commander';

import { CommandError } from '../io/exit-codes.ts';
import { resolveCodeFile } from '../inputs/module-argument.ts';

const SOURCE_FILE = /\.[cm]?[jt]sx?$/;

export function addInit(program: Command): void {
  program
    .command('init')
    .description(
      "Create a scenario for an existing service, or an example simulation with a test for the project's test runner.",
    )
    .argument('[where]', "a service's entry file, or the folder that contains package.json", '.')
    .addHelpText(
      'after',
      `
Supports vitest, jest, node --test and bun, in TypeScript or JavaScript. Never overwrites a file.

Examples:
  $ splitbrain init ./server.js          # run an existing service under injected faults
  $ splitbrain init                      # an example simulation and its test
  $ splitbrain init packages/orders      # the same, in another package`,
    )
    .action(async (target: string) => {
      const { init, initService } = await import('../commands/init.ts');
      if (resolveCodeFile(target) !== null) initService(target);
      else if (SOURCE_FILE.test(target))
        throw new CommandError(
          `${target} does not exist: pass the file that you start with \`node\``,
        );
      else init(target);
    });
}
