// A failure from `fuzz` to the debugger.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import type { Debugger } from 'node:inspector';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { basename } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { packagePath } from '../../src/util/package-paths.ts';
import { BIN, environment, Workshop, type CliResult } from './cli.ts';

/** A server that hears of no leader for a while claims term 1. */
const ADAPTER = `import { fsyncSync, openSync } from 'node:fs';
import type { LogContext } from 'splitbrain';

interface Claim {
  readonly term: number;
}

export function server({ name, servers, directory, send, lead }: LogContext) {
  const seen = { claims: 0 };
  fsyncSync(openSync(directory, 'r'));
  console.log('started');
  fsyncSync(openSync(directory, 'r'));
  setTimeout(async () => {
    if (seen.claims > 0) return;
    lead(1);
    for (const other of servers) if (other !== name) send(other, { term: 1 }, 'Claim');
  }, 20 + Math.random() * 20);
  return {
    receive(from: string, { term }: Claim) {
      seen.claims += term;
      process.stderr.write('claim of ' + from + '\\n');
    },
    propose: () => false,
  };
}
`;
const ADAPTER_PROJECT = {
  'adapter.ts': ADAPTER,
  'simulation.mjs': `import { simulation } from 'splitbrain';
export default simulation({
  name: 'claims',
  adapter: { contract: 'log', entry: new URL('./adapter.ts', import.meta.url), timeout: '50ms' },
});`,
  'election.yaml': `protocol: claims
protocolFile: simulation.mjs
topology: { servers: 3, clients: 0 }
network: { latency: [1ms, 8ms] }
duration: 200ms
liveness: none
faults:
  - { id: idle, at: 150ms, kind: pause, target: n1, for: 10ms }
  - { id: cut, at: 0s, kind: isolate, target: n3, for: 100ms }
`,
};

const shops: Workshop[] = [];
afterAll(() => {
  for (const shop of shops) shop.remove();
});

function createCheckout(files: Readonly<Record<string, string>>): Workshop {
  const shop = new Workshop();
  shops.push(shop);
  mkdirSync(shop.path('node_modules'));
  symlinkSync(packagePath('.'), shop.path('node_modules/splitbrain'), 'junction');
  shop.write('package.json', '{ "type": "module" }');
  for (const [name, text] of Object.entries(files)) shop.write(name, text);
  return shop;
}

const read = (shop: Workshop, file: string): string => readFileSync(shop.path(file), 'utf8');
const findReproduce = ({ stdout }: CliResult): string =>
  /Reproduce +npx splitbrain (.*)/.exec(stdout)![1]!;
const findEvent = (listing: string, row: RegExp): number =>
  Number.parseInt(listing.split('\n').findLast((line) => row.test(line))!);

interface Stop {
  readonly file: string;
  readonly source: string;
  /** The value of the expression in the paused frame. */
  readonly value: unknown;
}

/** Runs a command under `--inspect-brk`, as a debugger does that continues after each pause. */
async function debug(
  shop: Workshop,
  line: string,
  expression = '0',
): Promise<CliResult & { readonly stops: readonly Stop[] }> {
  const args = ['--inspect-brk=127.0.0.1:0', BIN, ...line.split(' ')];
  const child = spawn(process.execPath, args, { cwd: shop.folder, env: environment({}) });
  onTestFinished(() => void child.kill());
  const closed = once(child, 'close');
  const output = { stdout: '', stderr: '' };
  const address = Promise.withResolvers<string>();
  const finished = Promise.withResolvers<null>();
  child.stdout.on('data', (chunk) => (output.stdout += String(chunk)));
  child.stderr.on('data', (chunk) => {
    output.stderr += String(chunk);
    const [url] = /ws:\S+(?=\s)/.exec(output.stderr) ?? [];
    if (url !== undefined) address.resolve(url);
    if (output.stderr.includes('Waiting for the debugger to disconnect')) finished.resolve(null);
  });
  const socket = new WebSocket(await address.promise);
  await once(socket, 'open');
  const replies: ((result: unknown) => void)[] = [];
  const post = (method: string, params: object = {}): Promise<unknown> =>
    new Promise((resolve) => {
      socket.send(JSON.stringify({ id: replies.push(resolve) - 1, method, params }));
    });
  const maps = new Map<string, string>();
  const stops: Stop[] = [];
  const onPause = async ({ reason, callFrames }: Debugger.PausedEventDataType): Promise<void> => {
    if (reason !== 'Break on start') {
      const { callFrameId, location } = callFrames[0]!;
      const evaluated = await post('Debugger.evaluateOnCallFrame', { callFrameId, expression });
      const { value } = (evaluated as Debugger.EvaluateOnCallFrameReturnType).result;
      stops.push({ ...findSource(maps.get(location.scriptId)!, location), value });
    }
    await post('Debugger.resume');
  };
  socket.addEventListener('message', ({ data }) => {
    const { id, result, method, params } = JSON.parse(String(data));
    replies[id]?.(result);
    if (method === 'Debugger.scriptParsed') maps.set(params.scriptId, params.sourceMapURL);
    if (method === 'Debugger.paused') onPause(params).catch(finished.reject);
  });
  await post('Debugger.enable');
  await post('Runtime.runIfWaitingForDebugger');
  await Promise.race([finished.promise, closed]);
  socket.close();
  await closed;
  return { code: child.exitCode, ...output, stops };
}

function findSource(mapUrl: string, location: Debugger.Location): Omit<Stop, 'value'> {
  const json = Buffer.from(mapUrl.split(',')[1]!, 'base64').toString();
  const map = new SourceMap(JSON.parse(json) as SourceMapPayload);
  const entry = map.findEntry(location.lineNumber, location.columnNumber!);
  if (!('originalSource' in entry)) throw new Error('the debugger paused in generated code');
  const lines = readFileSync(new URL(entry.originalSource), 'utf8').split('\n');
  return { file: basename(entry.originalSource), source: lines[entry.originalLine]!.trim() };
}

describe('the failure of an adapter', () => {
  let shop: Workshop;
  let fuzz: CliResult;
  let shrunkFile: string;
  let listing: string;
  beforeAll(async () => {
    shop = createCheckout(ADAPTER_PROJECT);
    const flags = '--seeds 1 --workers 0 --shrink-runs 30';
    fuzz = await shop.fresh(`fuzz election.yaml ${flags}`);
    shrunkFile = /\.splitbrain\/shrunk\/\S+\.yaml/.exec(fuzz.stdout)![0];
    listing = (await shop.fresh(`show ${shrunkFile}`)).stdout;
  }, 120_000);

  it('is the shrunk run in show and diff, unless --original is given', async () => {
    expect(await shop.fresh('show last-failed')).toMatchObject({
      code: 0,
      stdout: listing,
      stderr: expect.stringContaining(shrunkFile),
    });
    const original = /--expect (\w+)/.exec(fuzz.stdout)![1]!;
    expect(listing).not.toContain(original);
    expect((await shop.fresh('show last-failed --original')).stdout).toContain(original);
    const diff = await shop.fresh('diff last-failed --without idle');
    expect(diff).toMatchObject({ code: 64, stderr: expect.stringContaining(shrunkFile) });
  });

  it('has its logs in the replay, with their node and time', async () => {
    const { code, stdout } = await shop.fresh(findReproduce(fuzz));
    expect(code).toBe(1);
    expect(stdout).toContain(shrunkFile);
    expect(stdout.match(/^\[n1 0\.\d{6}s] started$/gm)).toHaveLength(1);
  });

  it('runs once under an inspector, and stops once at the event, in TypeScript', async () => {
    const event = findEvent(listing, /timer .* fires/);
    const node = /(n\d) timer/.exec(
      listing.split('\n').find((row) => Number.parseInt(row) === event)!,
    )![1];
    const { code, stdout, stops } = await debug(
      shop,
      `${findReproduce(fuzz)} --break ${event}`,
      'name',
    );
    expect(stops).toEqual([
      { file: 'adapter.ts', source: 'if (seen.claims > 0) return;', value: node },
    ]);
    expect(code).toBe(1);
    expect(stdout).toContain(/trace (\w+)/.exec(listing)![0]);
  });

  it('is saved in the corpus as the shrunk scenario, with the original', async () => {
    expect((await shop.fresh('corpus add last-failed')).code).toBe(0);
    const entry = JSON.parse(read(shop, 'corpus/election.expect.json'));
    expect(listing).toContain(`trace ${entry.hash}`);
    expect(read(shop, 'corpus/election.yaml')).not.toContain('idle');
    expect(JSON.stringify(entry.original)).toContain('idle');
    expect(entry.source).toMatchObject({ scenario: 'election', file: '../election.yaml' });
  });
});

it('gives the same run with and without logging', async () => {
  const silent = ADAPTER.replace(/^.*(?:console\.log|stderr\.write).*$/gm, '');
  const noisy = ADAPTER.replace(
    /^ +(?:fsyncSync|lead|seen\.claims).*$/gm,
    "$& console.error(new Error(name)); console.table([1]); process.stdout.write('.');",
  );
  const listSends = async (text: string) => {
    const shop = createCheckout({ ...ADAPTER_PROJECT, 'adapter.ts': text });
    return (await shop.fresh('show election.yaml --kind send')).stdout.replace(/shown: .*/, '');
  };
  const first = await listSends(silent);
  expect(first).toMatch(/trace \w+ +\d+ events[^]*Claim/);
  expect(await listSends(noisy)).toBe(first);
});
