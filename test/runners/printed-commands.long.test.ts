import { afterAll, expect, it } from 'vitest';

import { Workshop, type CliResult } from '../e2e/cli.ts';
import { cloneProject, listCommands } from './project.ts';
import { useCliProcess } from '../e2e/cli-process.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

/** One process prints the commands, and another one follows them. */
const [printer, follower] = [useCliProcess(), useCliProcess()];

const FILES = {
  'my nodes.mjs': `import { simulation } from 'splitbrain';
    const node = (env) => ({ onStart: () => env.setTimer('t', 1000), onTimer() { throw new Error('bad'); } });
    export default simulation({ name: 'mine', nodes: { n: [node, 2] } });`,
  "it's mine.yaml": '{ name: own, protocol: mine, duration: 1s }',
};
const OWN = `"$PWD/it's mine.yaml" --protocol "$PWD/my nodes.mjs" --set duration=2s`;
const MAX_COMMAND_LENGTH = 160;

interface Run {
  readonly hash: string;
  readonly reproduce: string;
}

const parseRun = (json: string): Run => (JSON.parse(json) as { runs: [Run] }).runs[0];

/** Runs the commands of a line in a fresh clone, and returns the result of the last. */
async function print(line: string): Promise<CliResult> {
  const clone = cloneProject(workshop, FILES);
  let result: CliResult;
  for (const command of line.split('; ')) {
    // Each clone has the module at another path, and each command must find it.
    result = await printer.unload().run(clone, command);
  }
  return result!;
}

it.each([
  'replay showcase --until 50',
  'run showcase --stop-at-violation',
  'replay default-faults --seed 2 --swarm --set duration=2s',
  'replay default-faults --without f1 f2',
])('the command of `%s` gives the same hash in a fresh clone', async (line) => {
  const { hash, reproduce } = parseRun((await print(`${line} --json`)).stdout);
  expect(reproduce).not.toMatch(/my project|\.splitbrain/);
  expect(reproduce.length).toBeLessThan(MAX_COMMAND_LENGTH);
  const again = await follower.unload().run(cloneProject(workshop, FILES), `${reproduce} --json`);
  expect(again.code, again.stderr).toBeLessThan(3);
  expect(parseRun(again.stdout)).toMatchObject({ hash, reproduce });
});

it.each([`fuzz ${OWN} --seeds 1 -j 0 --shrink-runs 3`])(
  'the commands of `%s` work in a fresh clone, in their order',
  async (line) => {
    const { stdout, stderr } = await print(line);
    const commands = listCommands(stdout);
    expect(commands.length, stderr).toBeGreaterThan(0);
    const clone = cloneProject(workshop, FILES);
    for (const command of commands) {
      expect(command).not.toContain('my project');
      expect(command.length).toBeLessThan(MAX_COMMAND_LENGTH);
      const again = await follower.unload().run(clone, command);
      expect(again.code, `${command}\n${again.stderr}`).toBe(
        command.includes('corpus add') ? 0 : 1,
      );
    }
  },
);
