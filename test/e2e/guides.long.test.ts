import { expect, it } from 'vitest';

import { follow, listCodes } from './follow-guide.ts';
import { readGuide } from './guide-output.ts';
import { ReaderProject } from './reader-project.ts';

it('the guide for a single service finds and fixes a bug, and the CI guide continues from there', async () => {
  await using project = new ReaderProject();
  project.write('seeds.txt', '1.p1');
  const steps = await follow(project, 'single-service.md', '@seeds.txt');
  expect(listCodes(steps)).toEqual([0, 0, 0, 0, 1, 0, 0, 0, 0]);
  expect(steps[4]!.text).toContain('Lost element');
  expect(steps[4]!.text).toMatch(/cut power to shop/);
  expect(listCodes(await follow(project, 'ci.md', '1..2'))).toEqual([0, 0, 0, 0, 0, 0]);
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

it('the history guide checks a correct and a faulty recording', async () => {
  await using project = new ReaderProject();
  expect(listCodes(await follow(project, 'check-history.md', ''))).toEqual([0, 0, 0, 0, 1, 0]);
});
