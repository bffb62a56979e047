import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { readSubject } from '../../../src/search/documents/document.ts';
import { parseBounds } from '../../../src/search/explore/bounds.ts';
import { withSetup } from '../../../src/search/explore/bounds-schedule.ts';
import { createSmallWorld } from '../../../src/search/explore/small-world.ts';

it('a scenario with requirements on its script can be explored without the script', () => {
  const file = 'scenarios/commit/2pc-coordinator-crash-in-window.yaml';
  const subject = readSubject(readFileSync(file, 'utf8'), file);
  expect(Object.keys(subject.document)).toEqual(expect.arrayContaining(['script', 'require']));
  const size = { servers: 3, clients: 1, seed: '1' };
  const { exploration } = createSmallWorld(
    withSetup(subject, null),
    parseBounds('requests=1'),
    size,
  );
  expect(exploration.scenario.servers).toHaveLength(3);
});
