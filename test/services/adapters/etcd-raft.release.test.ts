import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

import type { SimulationDefinition } from '../../../src/services/define/define-simulation.ts';
import { ADMIN_KINDS } from '../../../src/sim/index.ts';
import { skipUnless } from '../../support/skip.ts';
import { listFailed, runAdapter } from './run-adapter.ts';

const GOPATH = process.env['SPLITBRAIN_TEST_GOPATH'] ?? '/usr/share/gocode';
const hasLibrary = existsSync(join(GOPATH, 'src/go.etcd.io/etcd/raft'));

test(
  'the example for etcd/raft passes, replays, and reports a panic',
  { ...skipUnless(hasLibrary, "needs Go and Debian's golang-etcd-server-dev"), timeout: 600_000 },
  async () => {
    using temporary = mkdtempDisposableSync(join(tmpdir(), 'maelstrom-'));
    const source = temporary.path;
    const build = (name: string, edit = (text: string) => text) => {
      for (const file of readdirSync('examples/etcd-raft').filter((one) => one.endsWith('.go'))) {
        const text = readFileSync(join('examples/etcd-raft', file), 'utf8');
        // Debian has an older release, in which a removed leader cannot step down.
        const older = text.replaceAll('raft/v3', 'etcd/raft').replace(/StepDownOnRemoval.*/, '');
        writeFileSync(join(source, file), edit(older));
      }
      const env = { ...process.env, GOPATH, GO111MODULE: 'off', GOOS: 'js', GOARCH: 'wasm' };
      execFileSync('go', ['build', '-o', name], { cwd: source, env });
      return {
        adapter: {
          contract: 'store',
          maelstrom: { workload: 'lin-kv', keepsState: true },
          servers: 3,
          entry: join(source, name),
          timeout: '300ms',
        },
        duration: '2s',
        faults: [
          { at: '600ms', kind: 'failed-sync', target: 'leader', for: '100ms' },
          { at: '1600ms', kind: 'power-loss', target: 'servers', for: '10ms' },
        ],
      } satisfies Partial<SimulationDefinition>;
    };
    const correct = build('node.wasm');
    const result = await runAdapter(correct);
    expect(listFailed(result)).toEqual([]);
    expect(Math.max(...result.world.simulation.hosts.map(({ boots }) => boots))).toBeGreaterThan(2);
    expect((await runAdapter(correct)).hash).toBe(result.hash);

    const operated = await runAdapter({
      adapter: { ...correct.adapter, admin: ADMIN_KINDS },
      duration: '2s',
      liveness: { check: 'reads' },
      faults: [
        { at: '600ms', kind: 'remove-member', target: 'follower' },
        { at: '900ms', kind: 'add-member' },
        { at: '1200ms', kind: 'transfer-leadership' },
        { at: '1700ms', kind: 'graceful-shutdown', target: 'leader', for: '10ms' },
      ],
    });
    expect(listFailed(operated)).toEqual([]);
    expect([...operated.world.operator!.counts.values()]).toEqual(
      ADMIN_KINDS.map(() => ({ requested: 1, succeeded: 1 })),
    );

    const broken = build('broken.wasm', (text) => text.replace('m.To-1', 'm.To+2'));
    const [failure] = (await runAdapter(broken)).failures;
    expect(failure?.error.stack).toMatch(/^runtime error: index.*\n.*handleReady.*replica\.go:\d+/);
  },
);
