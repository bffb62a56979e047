import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { describe, expect, it } from 'vitest';

import { simulation } from '../../../src/services/define/define-simulation.ts';
import type { Service } from '../../../src/services/project/service.ts';
import { writeProject } from '../project/compose/read-project.ts';
import { runServices } from './run-services.ts';
import type { Definition } from './service-runs.ts';

const entry = new URL('../project/compose/project/api/server.mjs', import.meta.url);
/** A file system call on a node, or a time to wait. */
type Step = readonly [node: string, call: string, ...args: unknown[]] | string;

async function perform(
  steps: readonly Step[],
  more: Definition = {},
  volumes: Service['volumes'] = { '/data': 'shared' },
): Promise<unknown[]> {
  const results: unknown[] = [];
  await runServices({
    services: { a: { entry, volumes }, b: { entry, volumes: { '/mnt/other': 'shared' } } },
    duration: '3s',
    ...more,
    async client({ http, wait }) {
      await wait('100ms');
      for (const step of steps)
        if (typeof step === 'string') await wait(step);
        else results.push((await http.post(step[0], '/fs', step.slice(1))).body);
    },
  });
  return results;
}

const losePower = (target: string): Definition => ({
  disk: { unsynced: 'none' },
  faults: [{ at: '1s', kind: 'power-loss', target, for: '100ms' }],
});
const write: Step = ['a', 'writeFile', '/data/f', 'text'];
const readOther: Step = ['b', 'readFile', '/mnt/other/f', 'utf8'];

describe('a volume', () => {
  it('is shared, as a file system of its own', async () => {
    const results = await perform([
      write,
      readOther,
      ['b', 'realpath', '/mnt/other/f'],
      ['b', 'readdir', '/mnt/other/..'],
      ['b', 'rename', '/mnt/other/f', '/tmp/f'],
      ['b', 'link', '/mnt/other/f', '/tmp/f'],
      ['b', 'rename', '/mnt/other/f', '/mnt/other/g'],
      ['a', 'readdir', '/data'],
      ['a', 'rmdir', '/data'],
    ]);
    expect(results).toEqual([
      'ok',
      'text',
      '/mnt/other/f',
      ['other'],
      'EXDEV',
      'EXDEV',
      'ok',
      ['g'],
      'EBUSY',
    ]);
  });

  it('loses unsynced writes when their node loses power', async () => {
    expect(await perform([write, '2s', readOther], losePower('a'))).toEqual(['ok', 'ENOENT']);
  });

  it('keeps writes that another node has seen', async () => {
    expect(await perform([write, readOther, '2s', readOther], losePower('a'))).toEqual([
      'ok',
      'text',
      'text',
    ]);
  });

  it('keeps the writes of other nodes', async () => {
    expect(await perform([write, '2s', readOther], losePower('b'))).toEqual(['ok', 'text']);
  });

  it("survives the loss of a node's disk", async () => {
    const faults: Definition['faults'] = [
      { at: '1s', kind: 'disk-loss', target: 'a', for: '100ms' },
    ];
    expect(await perform([write, readOther, '2s', ['a', 'readdir', '/data']], { faults })).toEqual([
      'ok',
      'text',
      ['f'],
    ]);
  });

  it('may be read-only, a text, a directory or a link', async () => {
    const volumes = {
      '/data': 'shared:ro',
      '/etc/a': { content: 'é' },
      '/own': { directory: true },
      '/link': { link: '/etc' },
    } as const;
    const steps: Step[] = [
      write,
      ['a', 'readFile', '/link/a', 'utf8'],
      ['a', 'truncate', '/etc/a'],
      ['a', 'writeFile', '/own/f', ''],
    ];
    expect(await perform(steps, {}, volumes)).toEqual(['EROFS', 'é', 'EROFS', 'ok']);
  });

  it('may be a real file outside the project, which is never modified', async () => {
    const folder = writeProject({ a: 'real' });
    const steps: Step[] = [
      ['a', 'appendFile', '/data/a', '!'],
      ['a', 'readFile', '/data/a', 'utf8'],
    ];
    expect(await perform(steps, {}, { '/data': folder })).toEqual(['ok', 'real!']);
    expect(readFileSync(join(folder, 'a'), 'utf8')).toBe('real');
  });

  it.each([[['a']], [{ '/a': 'b:rw' }], [{ '/a': { size: 1 } }], [{ '/': 'a' }]])(
    'rejects %j',
    (volumes) => {
      expect(() =>
        simulation({ name: 'a', services: { a: { entry, volumes: volumes as never } } }),
      ).toThrow('services.a.volumes');
    },
  );
});
