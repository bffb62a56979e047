import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { listShrinkSections } from '../../../src/report/campaign/shrink-text.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { listViolations } from '../../../src/search/campaign/signature.ts';
import { readSubject } from '../../../src/search/documents/document.ts';
import { writeScenario } from '../../../src/search/documents/write-scenario.ts';
import {
  shrink,
  type ShrinkOptions,
  type ShrinkResult,
} from '../../../src/search/shrink/shrink.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { define, runSeed } from '../lifecycle/support.ts';
import type { Definition } from '../define/service-runs.ts';
import { createProject } from '../runtime/modules/temporary-project.ts';
import { formatInFull } from '../../../src/report/text/screen.ts';

type Faults = Extract<Definition['faults'], readonly unknown[]>;

const client: Definition['client'] = async ({ http, wait }) => {
  await wait('50ms');
  await http.get('api', '/').catch(() => null);
};

const RECONNECTS = {
  services: { api: { entry: new URL('programs/reconnects.cjs', import.meta.url) }, cache: redis() },
  clients: 3,
  client,
  duration: '5s',
} satisfies Definition;

const reset = { kind: 'reset-connections', target: 'api' } as const;
const skew = (at: string) => ({ at, kind: 'clock-step', target: 'cache', by: '1ms' }) as const;
const TWO_RESETS: Faults = [
  { id: 'first', at: '2s', ...reset },
  { id: 'second', when: { request: 'PING', on: 'sent', sinceFault: 'first' }, ...reset },
];

async function shrinkSeed(
  definition: Definition,
  options: Partial<ShrinkOptions> = {},
): Promise<ShrinkResult> {
  const subject = await define(definition);
  return onNextMacrotask(() => shrink({ subject, seed: '1', ...options }));
}

const listIds = ({ document }: ShrinkResult): string[] =>
  (document.faults ?? []).map(({ id }) => id);

async function expectReproducible({ document, subject, hash, failure, seed }: ShrinkResult) {
  const saved = readSubject(writeScenario(document), 'shrunk.yaml', subject.protocols);
  const result = await runSeed(saved, seed);
  expect(result.hash).toBe(hash);
  expect(listViolations(result).map(({ signature }) => signature)).toContain(failure.signature);
}

/** Returns many faults with fixed times, of which two resets cause the failure. */
async function createTimedFaults(): Promise<Faults> {
  const noise = ['500ms', '1s', '1500ms'].map((at) => ({ at, ...reset }));
  const others = [...noise, skew('700ms'), skew('2001ms'), skew('4s')];
  const run = await runSeed(
    await define({ ...RECONNECTS, faults: [...TWO_RESETS, ...others] }),
    '1',
  );
  const at = `${run.faults[1]!.startUs! + 100}us`;
  return [TWO_RESETS[0]!, { id: 'second', at, ...reset }, ...others];
}

describe('shrinking a failure of services', () => {
  it('stops at the limit on runs, with a scenario that still fails', async () => {
    const definition = { ...RECONNECTS, faults: await createTimedFaults() };
    const shrunk = await shrinkSeed(definition, { limits: { maxRuns: 3 } });
    expect(shrunk).toMatchObject({ minimal: false, reachedMaxRuns: 3 });
    expect(formatInFull(listShrinkSections(shrunk, null, PLAIN, false)).join('\n')).toMatch(
      /limit of 3 runs.*--runs/,
    );
    await expectReproducible(shrunk);
  });

  it('returns the original run if it has no time', async () => {
    const limits = { maxMs: 0 };
    const shrunk = await shrinkSeed({ ...RECONNECTS, faults: TWO_RESETS }, { limits });
    expect(shrunk).toMatchObject({ minimal: false, runs: 0 });
    await expectReproducible(shrunk);
  });

  it('removes faults that others only waited for', async () => {
    const faults: Faults = [
      { id: 'early', ...skew('1s') },
      { id: 'first', when: { fault: 'early', is: 'started' }, after: '1s', ...reset },
      { id: 'second', when: { request: 'PING', on: 'sent', sinceFault: 'early' }, ...reset },
    ];
    const shrunk = await shrinkSeed({ ...RECONNECTS, faults });
    expect(shrunk.document.faults).toMatchObject([
      { id: 'first', at: '2s' },
      { id: 'second', when: { request: 'PING', since: '1s' } },
    ]);
  });

  it('needs almost no runs for a failure without faults', async () => {
    const shrunk = await shrinkSeed(
      {
        ...RECONNECTS,
        faults: 'default',
        invariants: { never: () => false },
      },
      { signature: 'never' },
    );
    expect(shrunk).toMatchObject({ runs: 2, minimal: true, after: { faults: 0, clients: 1 } });
  });

  it('keeps the clients whose requests an invariant counts', async () => {
    const shrunk = await shrinkSeed({
      ...RECONNECTS,
      faults: [{ at: '10ms', kind: 'kill', target: 'api', for: '1s' }],
      invariants: {
        all: ({ responses }) => responses('GET /').filter(({ ok }) => ok).length === 3,
      },
    });
    expect(shrunk.after).toMatchObject({ faults: 1, clients: 3 });
  });

  it('does not rely on state that a reused package keeps', async () => {
    const root = createProject({
      'node_modules/counter/index.js': 'module.exports = { starts: 0 };',
      'api.cjs': `
        const counter = require('counter');
        const isReused = (counter.starts += 1) > 1;
        process.on('SIGTERM', () => { throw new Error('stopped'); });
        if (isReused) setTimeout(() => process.emit('SIGTERM'), 1500);
        require('node:http').createServer((request, response) => response.end()).listen(3000);`,
    });
    const shrunk = await shrinkSeed({
      ...RECONNECTS,
      services: { api: { entry: join(root, 'api.cjs') }, cache: redis() },
      faults: [skew('1s'), { id: 'stop', at: '2s', kind: 'stop', target: 'api', for: '1s' }],
    });
    expect(listIds(shrunk)).toEqual(['stop']);
    await expectReproducible(shrunk);
  });
});
