import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';

import { describe, expect, it, onTestFinished, vi } from 'vitest';

import { BIN, Workshop } from './cli.ts';
import { waitUntilBusy } from './wait-until-busy.ts';

const POLL = { timeout: 300_000, interval: 20 };
const SERVER = `require('node:http').createServer((_, response) => response.end()).listen(3000);`;
const SHOWN = { env: { SPLITBRAIN_PROGRESS: 'auto' } };

function createSimulation(name: string, services: object, rest = ''): string {
  return `import { simulation } from 'splitbrain';
    export default simulation({
      name: '${name}', services: ${JSON.stringify(services)}, duration: '1s', clients: 1,
      async client({ http }) { await http.get('api', '/').catch(() => null); }, ${rest}
    });`;
}

const FILES = {
  'api.cjs': SERVER,
  'migrate.cjs': '',
  'loop.cjs': 'for (;;);',
  'calm.sim.mjs': createSimulation(
    'calm',
    { migrate: { entry: 'migrate.cjs', job: true }, api: { entry: 'api.cjs' } },
    `faults: 'auto'`,
  ),
  'loop.sim.mjs': createSimulation('loop', { api: { entry: 'loop.cjs' } }),
  'job.sim.mjs': createSimulation('job', {
    migrate: { entry: 'loop.cjs', job: true },
    api: { entry: 'api.cjs' },
  }),
  'typed.sim.mjs': createSimulation('typed', { api: { entry: 'api.ts' } }),
  'api.ts': 'const Injectable = (_: object) => {};\n@Injectable export class Api {}',
  'package.json': '{}',
  'tsconfig.json': JSON.stringify({
    compilerOptions: { experimentalDecorators: true, emitDecoratorMetadata: true },
  }),
  // A compiler that never finishes.
  'node_modules/typescript/package.json': '{ "version": "6.0.0" }',
  'node_modules/typescript/index.js': `
    require('node:fs').writeFileSync(__dirname + '/../../compiler.pid', String(process.pid));
    for (;;);`,
};

function createProject(): Workshop {
  const shop = new Workshop();
  // The compiler of a second worker can recreate its cache folder before it notices the signal.
  onTestFinished(() => vi.waitFor(() => shop.remove(), POLL));
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(shop.path(name)), { recursive: true });
    shop.write(name, text);
  }
  return shop;
}

/** Starts a command in its own process group, in which no time limit ends an infinite loop. */
function start(shop: Workshop, line: string) {
  const child = spawn(process.execPath, [BIN, ...line.split(' ')], {
    cwd: shop.folder,
    env: { ...process.env, ...SHOWN.env, SPLITBRAIN_EVENT_SECONDS: '100000' },
    detached: true,
  });
  onTestFinished(() => {
    child.kill('SIGKILL');
  });
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].on('data', (data: Buffer) => (output[name] += data.toString()));
  // The exit status as a shell reports it.
  const status = once(child, 'close').then(
    ([code, signal]) => (code ?? { SIGINT: 130, SIGTERM: 143 }[signal as string]) as number,
  );
  /** A terminal sends SIGINT to the whole group, and a CI runner sends SIGTERM to one process. */
  const send = (signal: string): Promise<number> => {
    process.kill(signal === 'SIGINT' ? -child.pid! : child.pid!, signal);
    return status;
  };
  const waitFor = (text: string): Promise<void> =>
    expect.poll(() => output.stderr, POLL).toContain(text);
  return { pid: child.pid!, output, status, send, waitFor };
}

function listLeftovers(shop: Workshop): string[] {
  const names = readdirSync(shop.folder, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /\.(?:lock|part)$/.test(name));
}

/** A container without an init process keeps an orphan that has ended as a zombie. */
function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return !existsSync('/proc') || !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}

describe('progress in a log', () => {
  it('rejects an unknown mode', async () => {
    const env = { SPLITBRAIN_PROGRESS: 'off' };
    const { code, stderr } = await createProject().cli('run showcase', { env });
    expect(stderr).toContain('SPLITBRAIN_PROGRESS=off');
    expect(code).toBe(64);
  });
});

describe('a signal', () => {
  it('ends a command and its endless compiler', async () => {
    const shop = createProject();
    const { send, waitFor } = start(shop, 'run typed.sim.mjs');
    const readPid = (): number => Number(readFileSync(shop.path('compiler.pid'), 'utf8'));
    await waitFor('compiling TypeScript');
    await expect.poll(readPid, POLL).toBeGreaterThan(0);
    expect(await send('SIGTERM')).toBe(143);
    await expect.poll(() => isRunning(readPid()), POLL).toBe(false);
    await expect.poll(() => listLeftovers(shop), POLL).toEqual([]);
  });

  it('ends a run in an endless job', async () => {
    const shop = createProject();
    const { send, waitFor } = start(shop, 'run job.sim.mjs');
    await waitFor('running migrate');
    expect(await send('SIGINT')).toBe(130);
    expect(listLeftovers(shop)).toEqual([]);
  });
});

it('Ctrl-C in an endless loop prints the earlier runs as JSON', async () => {
  const shop = createProject();
  const { pid, output, send, waitFor } = start(shop, 'run calm.sim.mjs loop.sim.mjs --json');
  await waitFor('running loop');
  await waitUntilBusy(pid);
  expect(await send('SIGINT')).toBe(130);
  expect(JSON.parse(output.stdout)).toMatchObject({ runs: [{ scenario: 'calm' }] });
  expect(output.stderr).toContain('1 of 2');
  expect(readdirSync(shop.path('.splitbrain/runs'))).toContain('calm');
});

it('--time ends an endless set-up', async () => {
  const shop = createProject();
  const { output, status } = start(shop, 'fuzz job.sim.mjs --time 1s -j 1 --strategy systematic');
  expect(await status).toBe(2);
  expect(output.stdout).toContain('time limit');
  expect(listLeftovers(shop)).toEqual([]);
});
