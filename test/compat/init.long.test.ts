import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import { listReleasesWith, readPacked, writeFiles } from '../../tools/compat/records.mjs';

const FILE = 'splitbrain.sim.mjs';

it.each(listReleasesWith('init.json.gz'))(
  'continues a simulation that %s wrote',
  async (release) => {
    const shop = new Workshop();
    onTestFinished(() => shop.remove());
    const files = readPacked<Record<string, string>>(release, 'init');
    writeFiles(shop.folder, {
      ...files,
      [FILE]: files[FILE]!.replace('clients: 3', 'clients: 2'),
      'requests.http': 'GET http://localhost:3000/farewell\n',
    });
    const { code, stdout, stderr } = await shop.fresh(['init']);
    expect(code, stdout + stderr).toBe(0);
    const text = readFileSync(shop.path(FILE), 'utf8');
    expect(text).toContain('clients: 2');
    expect(text).toContain('/farewell');
    expect(text.match(/function learnedClient/g)).toHaveLength(1);
  },
);
