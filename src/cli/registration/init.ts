import type { Command } from 'commander';

import { CommandError } from '../io/exit-codes.ts';
import { codeFile } from '../inputs/code-word.ts';

const CODE = /\.[cm]?[jt]sx?$/;

export function addInit(program: Command): void {
  program
    .command('init')
    .description(
      "write a first simulation: of a service that you have, or of nodes, with a test for the project's runner",
    )
    .argument('[where]', 'the file that starts a service, or the folder of package.json', '.')
    .addHelpText(
      'after',
      `
Knows vitest, jest, node --test and bun, TypeScript and JavaScript. Changes no file that is there.

Examples:
  $ splitbrain init ./server.js          your service under faults, as it is
  $ splitbrain init
  $ splitbrain init packages/orders`,
    )
    .action(async (where: string) => {
      const { init, initService } = await import('../commands/init.ts');
      if (codeFile(where) !== null) initService(where);
      else if (CODE.test(where))
        throw new CommandError(
          `there is no file ${where}: name the one that you start with \`node\``,
        );
      else init(where);
    });
}
