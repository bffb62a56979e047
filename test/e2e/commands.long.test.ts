import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { matchMessage } from '../message.ts';
import { BIN, Workshop } from './cli.ts';
import { CHECK_JSON } from './json-shapes.ts';
import { SCENARIOS } from './scenario-texts.ts';

const HISTORIES = fileURLToPath(new URL('../histories/', import.meta.url));
const byText = (a: string, b: string): number => (a < b ? -1 : 1);
let shop: Workshop;

beforeAll(() => {
  shop = new Workshop();
  for (const [name, text] of Object.entries(SCENARIOS)) shop.write(`${name}.yaml`, text);
});
afterAll(() => {
  shop.remove();
});

describe('splitbrain check', () => {
  it('exits with 0 for a valid history, and prints the documented JSON', async () => {
    const { code, stdout } = await shop.cli(['check', join(HISTORIES, 'strings-ok.txt'), '--json']);
    expect(code).toBe(0);
    expect(CHECK_JSON.parse(JSON.parse(stdout))).toMatchObject({ verdict: 'holds', core: [] });
  });

  it('exits with 1 for a violation, and lists the operations involved', async () => {
    const { code, stdout } = await shop.cli([
      'check',
      join(HISTORIES, 'strings-stale.txt'),
      '--json',
    ]);
    expect(code).toBe(1);
    const verdict = CHECK_JSON.parse(JSON.parse(stdout));
    expect(verdict.verdict).toBe('violated');
    expect(verdict.core.length).toBeGreaterThan(0);
  });

  it('exits with 2 when the budget runs out', async () => {
    const events = (type: (process: number) => string): string =>
      Array.from({ length: 8 }, (_, process) =>
        JSON.stringify({
          process,
          type: type(process),
          f: 'cas',
          value: [process % 3, (process + 1) % 3],
        }),
      ).join('\n');
    shop.write(
      'hard.jsonl',
      `${events(() => 'invoke')}\n${events((process) => (process % 2 === 1 ? 'info' : 'ok'))}\n`,
    );
    const hard = ['check', 'hard.jsonl', '--initial', '0'];
    const { code, stdout } = await shop.cli([...hard, '--budget', '1']);
    expect(code).toBe(2);
    expect(stdout).toMatch(/^hard\.jsonl: linearizable cas-register: inconclusive\n/);
    expect(stdout).toContain('Try --budget ');
    expect((await shop.cli(hard)).code).toBe(0);
  });

  it('exits with 2 when no operation succeeded', async () => {
    const events = ['invoke', 'fail', 'invoke', 'info'].map((type) =>
      JSON.stringify({ process: 0, type, f: 'write', value: 1 }),
    );
    shop.write('nothing.jsonl', events.join('\n'));
    const { code, stdout } = await shop.cli(['check', 'nothing.jsonl']);
    expect(code).toBe(2);
    expect(stdout).toContain(': not exercised\n');
    expect(stdout).toContain('no operation succeeded');
  });

  it('checks several histories, and prints a list in JSON or a count in text', async () => {
    const files = ['strings-ok.txt', 'strings-stale.txt'].map((name) => join(HISTORIES, name));
    const { code, stdout } = await shop.cli(['check', ...files, '--json']);
    expect(code).toBe(1);
    expect((JSON.parse(stdout) as { results: unknown[] }).results).toHaveLength(2);
    expect((await shop.cli(['check', ...files])).stdout).toMatch(
      /\n1 passed, 1 failed, 0 inconclusive\n$/,
    );
  });
});

describe('other commands', () => {
  it('list shows the current title of a modified bundled scenario', async () => {
    const bundled = fileURLToPath(new URL('../../scenarios/raft/showcase.yaml', import.meta.url));
    const [first = ''] = (await shop.cli(['list', 'showcase'])).stdout.split('\n');
    expect(first).toMatch(/^raft\/showcase {2}.*\[violates linearizable\]$/);
    mkdirSync(shop.path('scenarios', 'raft'), { recursive: true });
    const text = readFileSync(bundled, 'utf8').replace(/^title: .*$/m, 'title: Another story');
    shop.write('scenarios/raft/showcase.yaml', text);
    expect((await shop.cli(['list', 'raft/showcase'])).stdout).toMatch(
      /^raft\/showcase {2}Another story {2}\[violates linearizable\]\n$/,
    );
  });

  it('list names the scenarios of a module', () => {
    const orders = fileURLToPath(new URL('../../examples/orders.sim.js', import.meta.url));
    expect(shop.spawned(['list', orders]).stdout).toBe(
      'orders-fixed  orders-fixed\norders        orders\n',
    );
  });

  it('list names every scenario, also with --json', async () => {
    mkdirSync(shop.path('scenarios', 'mine'), { recursive: true });
    shop.write('scenarios/mine/passes.yaml', SCENARIOS.passes);
    expect((await shop.cli(['list', 'mine/*'])).stdout).toBe('mine/passes  for a test\n');
    const { scenarios } = JSON.parse((await shop.cli(['list', '--json'])).stdout) as {
      scenarios: { name: string }[];
    };
    expect(scenarios.map(({ name }) => name)).toContain('raft/default-faults');
  });

  it.each(['--protocols', '--bugs', '--properties', '--nemesis', '--presets'])(
    'list %s prints data with --json',
    async (option) => {
      const { code, stdout } = await shop.cli(['list', option, '--json']);
      expect(code).toBe(0);
      expect(Object.keys(JSON.parse(stdout) as object).length).toBeGreaterThan(0);
    },
  );

  it.each([
    [['--protocols', 'redlock'], /^redlock {3}checked with the counter model\n(?: {2}.{1,78}\n)+$/],
    [['--bugs', 'double-vote'], /^raft {2}double-vote {2}.*\n$/],
    [['--properties', 'liveness'], /^every run {2}liveness: .*\n$/],
    [['--properties', 'election-safety'], /^(?:\w+ {2}election-safety: .*\n)+$/],
    [['--nemesis', 'kill-client'], /^Fault types, .*\n {2}kill-client .*\n$/],
  ])('list %o shows only the matches', async (args, shown) => {
    const { code, stdout } = await shop.cli(['list', ...args]);
    expect(code).toBe(0);
    expect(stdout).toMatch(shown);
  });

  it('list --bugs accepts a protocol name and wildcards', async () => {
    const bugs = async (pattern: string): Promise<{ id: string; protocol: string }[]> =>
      (
        JSON.parse((await shop.cli(['list', '--bugs', pattern, '--json'])).stdout) as {
          bugs: { id: string; protocol: string }[];
        }
      ).bugs;
    expect(new Set((await bugs('redlock')).map(({ protocol }) => protocol))).toEqual(
      new Set(['redlock']),
    );
    expect((await bugs('vote-*')).map(({ id }) => id)).toContain('vote-before-sync');
    expect((await bugs('vote-*')).every(({ id }) => id.startsWith('vote-'))).toBe(true);
  });

  it.each([
    [['--protocols', 'redlok'], matchMessage('"redlok"', '"redlock"')],
    [['--bugs', 'duble-vote'], matchMessage('"duble-vote"', '"double-vote"')],
    [['--properties', 'livenes'], matchMessage('"livenes"', '"liveness"')],
    [['--nemesis', 'kil-client'], matchMessage('"kil-client"', '"kill-client"')],
  ])('list %o matches nothing, exits with 4 and suggests a name', async (args, message) => {
    const { code, stdout, stderr } = await shop.cli(['list', ...args]);
    expect(code).toBe(4);
    expect(stdout).toBe('');
    expect(stderr).toEqual(message);
  });

  it('list --nemesis describes every fault kind of a profile', async () => {
    const { stdout } = await shop.cli(['list', '--nemesis']);
    expect(stdout).toMatch(/^ {2}clients +isolate-client 3, /m);
    expect(stdout).toMatch(/^ {2}kill-client +one client is killed$/m);
  });

  it('scenario validate checks every file, and exits with 64 if one is invalid', async () => {
    shop.write(
      'bad.yaml',
      'name: bad\ntitle: t\nprotocol: raft\ntopology: { servers: 3 }\nduration: 5\n',
    );
    const { code, stdout, stderr } = await shop.cli([
      'scenario',
      'validate',
      'passes.yaml',
      'bad.yaml',
    ]);
    expect(code).toBe(64);
    expect(stdout).toEqual(matchMessage('passes.yaml', '1 passed', '1 failed'));
    expect(stderr).toEqual(matchMessage('bad.yaml:5:11: duration'));
  });

  it.each([
    ['no command', [], 64, matchMessage('Usage: splitbrain')],
    ['an unknown command', ['rnu'], 64, matchMessage("'rnu'", 'run')],
    ['an unknown option', ['run', 'passes.yaml', '--sed', '3'], 64, matchMessage("'--sed'")],
    [
      'a scenario that does not exist',
      ['run', 'default-fualts'],
      4,
      matchMessage('"default-faults"'),
    ],
    ['a bench that does not exist', ['bench', 'engin'], 64, matchMessage('"engin"', 'engine')],
    ['an event that is no number', ['show', 'passes.yaml', '--to', 'x'], 64, matchMessage()],
  ])('reports %s on stderr', async (_, args, expected, message) => {
    const { code, stdout, stderr } = await shop.cli(args);
    expect(code).toBe(expected);
    expect(stdout).toBe('');
    expect(stderr).toEqual(message);
  });

  it.each([
    '',
    'run',
    'replay',
    'check',
    'show',
    'list',
    'scenario validate',
    'scenario schema',
    'doctor',
    'bench',
  ])('`%s --help` has examples', async (command) => {
    const { code, stdout } = await shop.cli(`${command} --help`.trim().split(' '));
    expect(code).toBe(0);
    expect(stdout).toMatch(/\nExamples?:\n {2}\$ splitbrain /);
  });
});

describe('an invalid history exits with 64 and reports the position and the fix', () => {
  const line = (event: object): string => `${JSON.stringify(event)}\n`;
  const invoke = line({ process: 0, type: 'invoke', f: 'write', value: 1 });
  const ok = line({ process: 0, type: 'ok', f: 'write', value: 1 });
  const gzip = gzipSync(readFileSync(join(HISTORIES, 'register-ok.jsonl')));
  it.each([
    ['empty', '', matchMessage('h:')],
    ['cut in the middle of a line', invoke + ok.slice(0, 34), matchMessage('h:2:35', 'JSON')],
    ['gzip cut short', gzip.subarray(0, 300), matchMessage('h:', 'gzip')],
    [
      'two open operations of one process',
      invoke + invoke,
      matchMessage('h:2', 0, 'write', 'line 1'),
    ],
    ['no history at all', 'hello', matchMessage('h:1:1', '"hello"', 'JSON')],
  ])('%s', async (_, text, message) => {
    shop.write('h', text);
    const { code, stdout, stderr } = await shop.cli(['check', 'h']);
    expect(code).toBe(64);
    expect(stdout).toBe('');
    expect(stderr).toEqual(message);
  });
});

describe('outputs', () => {
  it('colour: NO_COLOR wins over FORCE_COLOR, a pipe has none, and --ascii is ASCII', async () => {
    const out = async (env: Record<string, string>, ...more: string[]): Promise<string> =>
      (await shop.cli(['run', '--no-files', ...more], { env })).stdout;
    const escape = '\u001b[';
    expect(await out({}, 'passes.yaml')).not.toContain(escape);
    expect(await out({ FORCE_COLOR: '1' }, 'passes.yaml')).toContain(escape);
    expect(await out({ FORCE_COLOR: '1', NO_COLOR: '1' }, 'passes.yaml')).not.toContain(escape);
    expect(await out({}, 'fails.yaml', '--ascii')).toMatch(/^X fails > [\x00-\x7f]*$/);
  });

  it.each(['show stale.yaml', '--help'])('`%s | head -1` exits quietly with 0', (command) => {
    const { stdout, stderr } = shop.shell(`$SPLITBRAIN ${command} | head -1; echo $PIPESTATUS`);
    expect(stdout.trimEnd().split('\n').at(-1)).toBe('0');
    expect(stderr).toBe('');
  });

  it.each(['run passes.yaml', '--version'])(
    '`%s` reports a full disk and exits with 70',
    (command) => {
      const { code, stderr } = shop.shell(`$SPLITBRAIN ${command} > /dev/full`);
      expect(code).toBe(70);
      expect(stderr).toEqual(matchMessage('ENOSPC'));
    },
  );

  it('a full disk on stderr does not change the exit code', () => {
    expect(shop.shell('$SPLITBRAIN run nothing-like-this 2> /dev/full').code).toBe(4);
  });

  it.each(['run', 'fuzz'])(
    '%s refuses an unwritable .splitbrain before it starts',
    async (command) => {
      const other = new Workshop();
      other.write('passes.yaml', SCENARIOS.passes);
      other.write('.splitbrain', 'a file in the way');
      const { code, stdout, stderr } = await other.cli([command, 'passes.yaml']);
      expect([code, stdout]).toEqual([64, '']);
      expect(stderr).toEqual(matchMessage('.splitbrain/runs', '--no-files'));
      expect((await other.cli(['run', 'passes.yaml', '--no-files'])).code).toBe(0);
      other.remove();
    },
  );

  it('SIGINT exits with 130 and leaves the finished runs complete on disk', async () => {
    const long = SCENARIOS.passes.replace('name: passes', 'name: long').replace('600ms', '100000s');
    shop.write('long.yaml', `${long}maxEvents: 1000000000\n`);
    const files = ['passes.yaml', 'faulty.yaml', 'long.yaml'];
    const child = spawn(process.execPath, [BIN, 'run', ...files], { cwd: shop.folder });
    const exit = once(child, 'exit');
    let seen = '';
    // The second verdict is printed only after the files of the first run are written.
    await new Promise<void>((resolve) => {
      child.stdout.on('data', (chunk: Buffer) => {
        seen += String(chunk);
        if (seen.includes(' faulty › ')) resolve();
      });
    });
    child.kill('SIGINT');
    const [code, signal] = (await exit) as [number | null, string | null];
    expect(code ?? signal).toBe(130);
    expect(seen).toMatch(/\n2 passed, 0 failed, 0 inconclusive\n$/);
    const [folder] = readdirSync(shop.path('.splitbrain', 'runs', 'passes'));
    expect(readdirSync(shop.path('.splitbrain', 'runs', 'passes', folder!)).sort(byText)).toEqual([
      'history.jsonl',
      'run.json',
      'schedule.json',
    ]);
  });
});

describe('start-up', () => {
  it('without a build, the CLI exits with 70 and explains how to build', () => {
    mkdirSync(shop.path('bare', 'bin'), { recursive: true });
    shop.write('bare/package.json', '{ "type": "module" }');
    shop.write('bare/bin/splitbrain.js', readFileSync(BIN));
    const { code, stderr } = shop.shell('node bare/bin/splitbrain.js list');
    expect(code).toBe(70);
    expect(stderr).toEqual(matchMessage('npm run build'));
  });
});
