import { Option, type Command } from 'commander';

import type { InitOptions } from '../commands/init.ts';
import { CommandError } from '../io/exit-codes.ts';
import { resolveCodeFile } from '../inputs/module-argument.ts';
import type { SetExit } from './options.ts';

const SOURCE_FILE = /\.[cm]?[jt]sx?$/;

export function addInit(program: Command, setExit: SetExit): void {
  program
    .command('init')
    .description(
      'Write a simulation of your project. It starts the services in the simulator, and learns a client from their API. A project without services gets an example with a test for its test runner.',
    )
    .argument('[where]', "the project's folder, or the entry file of a single service", '.')
    .option('--compose <file>', 'the Compose file (default: the one that docker compose reads)')
    .option('--openapi <file>', 'the OpenAPI or Swagger file (default: found in the project)')
    .option(
      '--requests <file>',
      'a HAR file, Postman collection or .http file with requests to use (repeatable)',
      (file: string, files: readonly string[] | undefined) => [...(files ?? []), file],
    )
    .addOption(
      new Option('--example', 'write the example, even if the project has services').conflicts([
        'compose',
        'openapi',
        'requests',
      ]),
    )
    .addOption(
      new Option(
        '--adapter <contract>',
        'write an adapter that puts your own code under a standard suite',
      )
        .choices(['log', 'store', 'lock', 'transactions', 'maelstrom'])
        .conflicts(['compose', 'openapi', 'requests', 'example']),
    )
    .addHelpText(
      'after',
      `
The example supports vitest, jest, node --test and bun, in TypeScript or JavaScript.

Run it again after you edit the simulation or add routes: it keeps your lines, and updates only the
client that it wrote. The exit code is 2 if that client is not usable yet.

Examples:
  $ splitbrain init                            # write splitbrain.sim.js for this project
  $ splitbrain init --openapi docs/api.yaml    # take the client's requests from this file
  $ splitbrain init --requests session.har     # or from requests that you recorded
  $ splitbrain init ./server.js                # write a YAML scenario for a single service
  $ splitbrain init --adapter log              # an adapter for your own Raft
  $ splitbrain init --example packages/orders  # an example simulation and its test`,
    )
    .action(async (target: string, options: InitOptions) => {
      const { init, initService } = await import('../commands/init.ts');
      const flag = ['compose', 'example', 'adapter'].find((name) => name in options);
      if (SOURCE_FILE.test(target) && flag !== undefined)
        throw new CommandError(
          `--${flag} applies to a project: pass its folder, and not ${target}`,
        );
      const isEntry = resolveCodeFile(target) !== null;
      if (!isEntry && SOURCE_FILE.test(target))
        throw new CommandError(
          `${target} does not exist: pass the file that you start with \`node\``,
        );
      try {
        setExit(await (isEntry ? initService : init)(target, options));
      } catch (error) {
        const { ProjectError } = await import('../../services/project/files/project-error.ts');
        if (!(error instanceof ProjectError)) throw error;
        throw new CommandError(`${error.problem}. ${error.fix}`);
      }
    });
}
