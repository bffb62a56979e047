import { expect, it } from 'vitest';

import { readGuide } from './guide-output.ts';
import { ReaderProject } from './reader-project.ts';

/** Returns the shell commands of a guide, in order. */
function commandsOf(page: string): string[] {
  const text = readGuide(page);
  return [...text.matchAll(/```sh\n([^]*?)```/g)]
    .flatMap(([, block]) => block!.trim().split('\n'))
    .map((line) => line.replace(/\s{2,}#.*/, ''))
    .filter((line) => !/^npm install|--open/.test(line));
}

/** Gives a search these seeds, no workers and little else to do. */
function shorten(command: string, seeds: string, shrinks: boolean): string {
  return command
    .replace(/ --seeds \S+/, '')
    .replace(
      'splitbrain fuzz',
      `$& --seeds ${seeds} -j 0 ${shrinks ? '--shrink-runs 1' : '--no-shrink'}`,
    )
    .replace('splitbrain shrink', '$& --runs 1')
    .replace('corpus verify', '$& --effort 0.01');
}

/** Runs the commands of a guide, and returns their output. An exit code above 1 fails the test. */
async function follow(project: ReaderProject, page: string, seeds: string) {
  const steps: { command: string; code: number; text: string }[] = [];
  for (const command of commandsOf(page)) {
    const { code, stdout, stderr } = await project.run(
      shorten(command, seeds, page === 'single-service.md'),
    );
    expect([0, 1], `${command}\n${stdout}\n${stderr}`).toContain(code);
    steps.push({ command, code: code!, text: stdout });
  }
  return steps;
}

const listCodes = (steps: readonly { code: number }[]) => steps.map(({ code }) => code);

it('the guide for a single service finds and fixes a bug', async () => {
  await using project = new ReaderProject();
  project.write('seeds.txt', '1.p1');
  const steps = await follow(project, 'single-service.md', '@seeds.txt');
  expect(listCodes(steps)).toEqual([0, 0, 0, 0, 1, 0, 0, 0, 0]);
  expect(steps[4]!.text).toContain('Lost element');
  expect(steps[4]!.text).toMatch(/cut power to shop/);
});

it('the guide to services finds a race and a dropped request, and its invariant a lost booking', async () => {
  await using project = new ReaderProject();
  const findExample = (page: string, start: string): string =>
    new RegExp(`\`\`\`js\n(${start}[^]*?)\`\`\``).exec(readGuide(page))![1]!;
  const simulation = findExample('services.md', 'import . simulation');
  project.write('splitbrain.sim.js', simulation);
  project.write('seeds.txt', '1.e1\n1.p2');
  const steps = await follow(project, 'services.md', '@seeds.txt');
  expect(listCodes(steps)).toEqual([0, 0, 1, 0, 1]);
  expect(steps[2]!.text).toContain('booking: requests-linearizable');
  expect(steps[4]!.text).toContain('booking: graceful-shutdown');

  const invariants = findExample('invariants.md', 'invariants:');
  project.write(
    'splitbrain.sim.js',
    `import assert from 'node:assert/strict';\n${simulation.replace('faults:', () => `${invariants}faults:`)}`,
  );
  await project.run('cp node_modules/splitbrain/examples/booking/server.js .');
  const [fuzz] = await follow(project, 'invariants.md', '@seeds.txt');
  expect(fuzz!.text).toContain('booking: no seat is sold twice');
});
