import { join } from 'node:path';

import { describe, expect, onTestFinished, test } from 'vitest';

import {
  addLimits,
  mergeLimits,
  type LimitTally,
} from '../../../src/search/campaign/limit-tally.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { serializeRun } from '../../../src/report/export/run-json.ts';
import { formatRun } from '../../../src/report/text/run-text.ts';
import { getOutcome, type RunResult } from '../../../src/scenario/run/run-result.ts';
import type { Service } from '../../../src/services/project/service.ts';
import { simulate } from '../../../src/services/define/simulate.ts';
import { UnsupportedFeatureError } from '../../../src/scenario/run/unsupported-feature-error.ts';
import type { NodeEnv } from '../../../src/sim/engine/env.ts';
import { IncarnationEnv } from '../../../src/sim/engine/node-env.ts';
import type { Recorder } from '../../../src/protocols/kit/protocol.ts';
import { matchMessage } from '../../message.ts';
import { createProject } from '../runtime/modules/temporary-project.ts';
import { runServices } from './run-services.ts';

const entry = join(import.meta.dirname, 'programs', 'limits.cjs');
const service = (mode: string): Service => ({ entry, argv: [mode] });
const run = (mode: string): Promise<RunResult> =>
  runServices({ services: { api: service(mode) }, duration: '1s' });
const summarize = (result: RunResult): string =>
  formatRun(result, PLAIN, false, '').join(' ').replaceAll(/\s+/g, ' ');

function rejectIn(env: NodeEnv): void {
  const use = { node: env.name, feature: 'UDP', message: 'UDP is not simulated.' };
  IncarnationEnv.hostOf(env).simulation.limits.reject(use);
}

describe('an unsupported feature', () => {
  test.each([
    ['udp-at-start', 'dgram.createSocket at test/services/define/programs/limits.cjs:15'],
    ['udp-caught', 'dgram.createSocket'],
    ['udp-then-crash', 'dgram.createSocket'],
    ['spawn-unhandled', 'child_process.spawn (convert)'],
    ['exec-then-crash', 'child_process.execSync (git)'],
  ])('makes the run inconclusive and is not blamed on the service: %s', async (mode, text) => {
    const result = await run(mode);
    expect(getOutcome(result.properties)).toBe('inconclusive');
    expect(summarize(result)).toContain(`api uses ${text}`);
    expect(result.properties.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    expect(serializeRun(result, '')).toMatchObject({
      exceptions: [],
      unsupported: [{ node: 'api' }],
    });
  });

  test('does not hide a crash that came before it', async () => {
    const result = await runServices({
      services: { api: service('udp-caught'), other: service('crash-early') },
      duration: '1s',
    });
    expect(getOutcome(result.properties)).toBe('failed');
    expect(summarize(result)).toEqual(matchMessage('other', 'Error: a bug'));
    expect(summarize(result)).toContain('api uses dgram.createSocket');
  });

  test.each([
    ['before', 100_000, 'failed'],
    ['after', 300_000, 'inconclusive'],
  ])(
    'keeps a wrong read as a violation only if the read came first: %s',
    async (_, readAtUs, outcome) => {
      const client = (env: NodeEnv, record: Recorder) => ({
        onStart: () => {
          record('write', 'x', 1).ok();
          env.setTimer('read', readAtUs);
          env.setTimer('limit', 200_000);
        },
        onTimer: (name: string) => {
          if (name === 'read') record('read', 'x').ok(2);
          else rejectIn(env);
        },
      });
      const result = await runServices({
        nodes: { server: () => ({}), client },
        clients: ['client'],
        model: 'register',
      });
      expect(getOutcome(result.properties)).toBe(outcome);
    },
  );

  test('is thrown by simulate()', () => {
    const node = (env: NodeEnv) => ({
      onStart: () => {
        rejectIn(env);
      },
    });
    expect(() => simulate({ seed: '1', nodes: { node }, duration: '1ms' })).toThrow(
      UnsupportedFeatureError,
    );
  });
});

describe('a program that the service probes for at startup', () => {
  test('leaves a note in a run that passes', async () => {
    const result = await run('probe');
    expect(getOutcome(result.properties)).toBe('passed');
    expect(summarize(result)).toContain('Note: api uses child_process.execSync (git)');
  });

  test('leaves no note if detect-libc probes for it', async () => {
    const root = createProject({
      'node_modules/detect-libc/index.js': "require('child_process').spawnSync('getconf');",
      'main.cjs': "require('detect-libc'); setInterval(() => {}, 60_000);",
    });
    const services = { api: { entry: join(root, 'main.cjs') } };
    const result = await runServices({ services, duration: '1s' });
    expect(getOutcome(result.properties)).toBe('passed');
    expect(summarize(result)).not.toContain('getconf');
  });

  test('does not hide a later bug', async () => {
    expect(getOutcome((await run('probe-then-crash')).properties)).toBe('failed');
  });
});

test.each([
  ['main.mjs', "import 'greeter';"],
  ['main.cjs', "try { require('greeter'); } catch {} setInterval(() => {}, 60_000);"],
])("a package that %s loads through Plug'n'Play makes the run inconclusive", async (file, code) => {
  process.versions['pnp'] = '3';
  onTestFinished(() => void delete process.versions['pnp']);
  const services = { api: { entry: join(createProject({ [file]: code }), file) } };
  const result = await runServices({ services, duration: '1s' });
  expect(getOutcome(result.properties)).toBe('inconclusive');
  expect(summarize(result)).toContain('nodeLinker');
});

test('flags without an effect on behaviour leave a note', async () => {
  const env = { NODE_OPTIONS: '--max_old_space_size=4096 --trace-warnings' };
  const result = await runServices({
    services: { api: { ...service('idle'), env } },
    duration: '1s',
  });
  expect(getOutcome(result.properties)).toBe('passed');
  expect(summarize(result)).toContain('--max-old-space-size in NODE_OPTIONS, --trace-warnings');
});

test("a campaign's limit tallies merge to the same total in any order", () => {
  const parts = ['10', '9', '2'].map((seed) => {
    const part: LimitTally = {};
    addLimits(part, 'shop', seed, {
      unsupported: seed === '2' ? [] : [{ node: 'api', feature: 'UDP', message: `seed ${seed}` }],
      notes: [{ kind: 'ignored-setting', message: 'no effect' }],
    });
    return part;
  });
  for (const order of [parts, parts.toReversed()]) {
    const total: LimitTally = {};
    for (const part of order) mergeLimits(total, part);
    expect(total).toMatchObject({
      unsupported: [{ feature: 'UDP', runs: 2, seed: '9', message: 'seed 9' }],
      notes: [{ runs: 3, seed: '2' }],
    });
  }
});
