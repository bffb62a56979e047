import type { Command } from 'commander';

import { CommandError } from '../io/exit-codes.ts';
import { codeFile } from '../inputs/code-word.ts';

const CODE = /\.[cm]?[jt]sx?$/;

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
    .action(async (where: string) => {
      const { init, initService } = await import('../commands/init.ts');
      if (codeFile(where) !== null) initService(where);
      else if (CODE.test(where))
        throw new CommandError(
          `${where} does not exist: pass the file that you start with \`node\``,
        );
      else init(where);
    });
}
