import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, it, onTestFinished, vi } from 'vitest';

import {
  recordShell,
  restoreCorpusShell,
  restoreShell,
  switchShell,
} from '../../src/cli/runs/recorded-shell.ts';
import { readHostVariables } from '../../src/sim/index.ts';

it('replays a shrunk file and a corpus entry with the variables that they were found with', () => {
  const dir = mkdtempSync(join(tmpdir(), 'splitbrain-shell-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(dir, { recursive: true });
  });
  const write = (name: string, data: object): string => {
    writeFileSync(join(dir, name), JSON.stringify(data));
    return join(dir, name);
  };
  const read = (): object => readHostVariables(['SHOP_*']);
  vi.stubEnv('SPLITBRAIN_HOST_ENV', undefined);
  vi.stubEnv('SHOP_BUG', '1');
  vi.stubEnv('SHOP_TOKEN', 'made-up-token');
  const found = read();
  const stored = recordShell();
  expect(stored).toEqual({ shell: '{"SHOP_BUG":"1","SHOP_TOKEN":"***"}' });
  const shrunk = write('shrunk.yaml', { origin: { secrets: stored } });
  const [entry, other, old] = [stored, { shell: '{}' }, {}].map((environment, index) => {
    write(`${index}.expect.json`, { environment });
    return write(`${index}.yaml`, {});
  });

  vi.stubEnv('SHOP_BUG', undefined);
  vi.stubEnv('SHOP_SAFE', '1');
  restoreShell([shrunk]);
  expect(read()).toEqual(found);
  restoreCorpusShell(dir);
  expect(read()).toEqual({ ...found, SHOP_SAFE: '1' });
  expect([switchShell(entry!), switchShell(entry!), read()]).toEqual([true, false, found]);
  switchShell(other!);
  expect(read()).toEqual({ SHOP_TOKEN: 'made-up-token' });
  switchShell(old!);
  expect(read()).toEqual({ SHOP_TOKEN: 'made-up-token', SHOP_SAFE: '1' });
  expect(() => restoreShell([entry!, other!])).toThrow('different values of SHOP_BUG');
});
