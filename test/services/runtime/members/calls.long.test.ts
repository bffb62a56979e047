// Calls every listed member in three processes: under Node.js, and as a service on two hosts.

import { execFile, spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';

import { afterAll, beforeAll, describe, expect, test } from 'vitest';

import { Workshop } from '../../../e2e/cli.ts';
import { ON_RECENT_NODE, skipUnless } from '../../../support/skip.ts';
import { HOST_DEPENDENT, OTHER_ERRORS } from './known-differences.ts';
import { listCatalogue } from './list-catalogue.ts';

const BIN = join(import.meta.dirname, '../../../../bin/splitbrain.js');
const hasFaketime = spawnSync('faketime', ['--version']).error === undefined;
const [here, elsewhere] = [new Workshop(), new Workshop()];
const members = listCatalogue('simulated', 'pure');

const parse = (text: string) => text.split('\n').map((line) => JSON.parse(line));

function start(workshop: Workshop, [program, ...args]: string[], env: object) {
  cpSync(import.meta.dirname, workshop.path('members'), { recursive: true });
  cpSync(
    join(import.meta.dirname, '../differential/support'),
    workshop.path('differential/support'),
    { recursive: true },
  );
  workshop.write('members/members.json', JSON.stringify(members));
  const options = {
    cwd: workshop.path(),
    env: { PATH: process.env.PATH, ...env },
    maxBuffer: Infinity,
  };
  return promisify(execFile)(program!, args, options);
}

async function simulate(workshop: Workshop, prefix: string[], env: object) {
  const command = [...prefix, process.execPath, BIN, 'run', 'members/simulation.mjs', '--no-files'];
  await start(workshop, command, { ...env, OUTPUT: 'output.txt' });
  return parse(readFileSync(workshop.path('output.txt'), 'utf8'));
}

describe('each member', ON_RECENT_NODE, () => {
  let simulated;

  beforeAll(async () => {
    simulated = await simulate(here, [], { TZ: 'UTC' });
  });
  afterAll(() => {
    here.remove();
    elsewhere.remove();
  });

  test('has the shape and the errors of the real one', async () => {
    const { stdout } = await start(here, [process.execPath, 'members/call-members.mjs'], {
      TZ: 'UTC',
    });
    const different = parse(stdout)
      .filter(
        ({ shape, errors }, at) =>
          !isDeepStrictEqual([shape, errors], [simulated[at].shape, simulated[at].errors]),
      )
      .map(({ label }) => label);
    const known = Object.values(OTHER_ERRORS);
    expect(different.filter((label) => !known.some((pattern) => pattern.test(label)))).toEqual([]);
    expect(known.filter((pattern) => !different.some((label) => pattern.test(label)))).toEqual([]);
  });

  test(
    'gives the same results on a host with another date, zone, language and folder',
    skipUnless(hasFaketime, 'needs faketime'),
    async () => {
      const env = { TZ: 'Asia/Tokyo', LANG: 'de_DE.UTF-8', FAKETIME_DONT_FAKE_MONOTONIC: '1' };
      const other = await simulate(elsewhere, ['faketime', '-f', '+1700d'], env);
      const different = other
        .filter(({ hash }, at) => hash !== simulated[at].hash)
        .map(({ label }) => label);
      expect(different.filter((label) => !HOST_DEPENDENT.includes(label))).toEqual([]);
      // A call that only throws shows little.
      const pure = new Set(listCatalogue('pure').map(({ label }) => label));
      const used = other.filter(({ label, isUsed }) => isUsed && pure.has(label));
      expect(used.length / pure.size).toBeGreaterThan(0.8);
    },
  );
});
