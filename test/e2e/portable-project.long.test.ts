import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { inflateRawSync } from 'node:zlib';

import { afterAll, expect, it } from 'vitest';

import { unpackReport } from '../../src/report/html/container.ts';
import { matchMessage } from '../message.ts';
import {
  cliIn,
  splitWords,
  unloadUserCode,
  withoutThreads,
  Workshop,
  type CliOptions,
  type CliResult,
} from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const FILES = {
  'package.json': '{ "type": "module" }',
  'my app/server.js': `import { createServer } from 'node:http';
let last = 0;
console.error(new Error('starting'), import.meta.url, process.cwd());
createServer((_, response) => response.end(String(++last))).listen(3000);`,
  'my app/client.js': `export async function client({ http, record, wait }) {
  for (let turn = 0; turn < 2; turn += 1) {
    await wait('200ms');
    const asked = record('generate');
    try { asked.ok((await http.post('web', '/id')).body); } catch { asked.info('no answer'); }
  }
}`,
  'my app/ids.yaml': `name: ids
services: { web: { entry: ./server.js } }
clients: { entry: ./client.js }
duration: 1s
model: unique-ids
faults: [{ id: restart, kind: kill, target: web, at: 300ms, for: 10ms }]
`,
  'my app/ids.sim.js': `import { simulation } from 'splitbrain';
const make = (name, faults) => simulation({
  name, faults, duration: '1s', model: 'unique-ids',
  services: { web: { entry: new URL('./server.js', import.meta.url) } },
  clients: { entry: new URL('./client.js', import.meta.url) },
});
export default make('calm', []);
export const calm = make('quiet', []);
export const withRestart = make('with-restart', [{ id: 'restart', kind: 'kill', target: 'web', at: '300ms', for: '10ms' }]);`,
};

class Project {
  folder: string;

  readonly #options: CliOptions;

  /** @param options A project that loads no module of its own needs no threads. */
  constructor(name: string, options: CliOptions = {}) {
    this.#options = options;
    this.folder = workshop.path(name);
    for (const [file, text] of Object.entries(FILES)) this.write(file, text);
  }

  write(file: string, text: string): void {
    mkdirSync(dirname(join(this.folder, file)), { recursive: true });
    writeFileSync(join(this.folder, file), text);
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  /** Runs a command as pasted into a shell. The project has moved since the command before. */
  async cli(line: string, from = '.'): Promise<CliResult> {
    renameSync(this.folder, `${this.folder}+`);
    this.folder += '+';
    await unloadUserCode();
    const cwd = join(this.folder, from);
    return cliIn(cwd, splitWords(line, cwd), this.#options);
  }

  /** Saves the files of a Markdown export and runs its command. */
  follow(markdown: string): Promise<CliResult> {
    for (const [, file, text] of markdown.matchAll(/`(.+)`:\n\n```yaml\n([^]*?)```/g)) {
      // An export must never ask the user to overwrite a file.
      const path = join(this.folder, file!);
      if (existsSync(path)) expect(readFileSync(path, 'utf8').trimEnd()).toBe(text!.trimEnd());
      else this.write(file!, text!);
    }
    return this.cli(/```sh\n(.*)/.exec(markdown)![1]!);
  }
}

function commandAfter(label: string, output: string): string {
  return new RegExp(`${label} +(.*)`).exec(output)![1]!;
}

function reportCommand(html: string): string {
  const [, data] = />\s*([\w+/=]{1000,})\s*</.exec(html)!;
  return unpackReport(inflateRawSync(Buffer.from(data!, 'base64'))).runs[0]!.head.reproduce;
}

function expectReproduced({ code, stdout, stderr }: CliResult): void {
  expect(stdout, stderr).toEqual(matchMessage('verified:'));
  expect(code).toBe(1);
}

it('a failure is reproduced, kept and exported without --protocol after the project has moved', async () => {
  const project = new Project('moved', { run: withoutThreads });
  const fuzz = await project.cli(
    `fuzz "$PWD/my app/ids.yaml" --seeds 1 -j 0 --no-shrink --json --junit junit.xml`,
  );
  project.write('fuzz.json', fuzz.stdout);
  const [{ reproduce }] = (JSON.parse(fuzz.stdout) as { buckets: [{ reproduce: string }] }).buckets;
  const shrink = (await project.cli('shrink last-failed -v --runs 2')).stdout;
  for (const text of [reproduce, shrink, project.read('junit.xml')]) {
    expect(text).not.toContain(workshop.folder);
    expect(text).not.toContain('--protocol');
  }

  expectReproduced(await project.cli(reproduce));
  expectReproduced(await project.cli(commandAfter('Inspect', shrink)));
  expect((await project.cli('report fuzz.json -o report.html')).code).toBe(0);
  expect(reportCommand(project.read('report.html'))).toBe(reproduce);
  expect((await project.cli(`${commandAfter('Save', shrink)} --name ids`)).code).toBe(0);
  const markdown = (await project.cli('export corpus/ids.yaml --format markdown')).stdout;
  expect(markdown.split('## Reproduce')[1]).toEqual(matchMessage('checkout'));
  expect(markdown.split('## Reproduce')[1]).not.toContain(workshop.folder);

  rmSync(join(project.folder, '.splitbrain'), { recursive: true });
  expectReproduced(await project.follow(markdown));
  const verify = await project.cli('corpus verify --dir ../corpus', 'my app');
  expect(verify.stdout, verify.stderr).toContain('ids: still failing');
});

it('exports a services file as the user wrote it, and a copy of one that --set changed', async () => {
  const project = new Project('markdown', { run: withoutThreads });
  const plain = (await project.cli('export "my app/ids.yaml" --format markdown')).stdout;
  expect(plain).toContain(FILES['my app/ids.yaml']);
  expect(plain.match(/.*`:(?=\n\n```yaml)/g)).toEqual([matchMessage('`my app/ids.yaml`')]);
  expectReproduced(await project.follow(plain));

  await project.cli('run "my app/ids.yaml" --set clients.count=2');
  const changed = (await project.cli('export last --format markdown')).stdout;
  await project.cli('corpus add last');
  rmSync(join(project.folder, '.splitbrain'), { recursive: true });
  expectReproduced(await project.follow(changed));
  expect((await project.cli('corpus verify')).stdout).toContain('ids: still failing');
});

it('names a missing protocolFile, takes --protocol instead, and never overwrites a services file', async () => {
  const project = new Project('missing', { run: withoutThreads });
  const overwrite = await project.cli('corpus add "my app/ids.yaml" --dir "my app"');
  expect(overwrite.stderr).toEqual(matchMessage());
  await project.cli('corpus add "my app/ids.yaml"');
  renameSync(join(project.folder, 'my app'), join(project.folder, 'app'));
  const missing = await project.cli('corpus verify');
  expect(missing.stderr).toEqual(
    matchMessage(/corpus.ids\.yaml:\d+:1: protocolFile/, 'my app/ids.yaml'),
  );
  expect(missing.code).toBe(64);
  expect((await project.cli('corpus verify --protocol app/ids.yaml')).stdout).toContain(
    'still failing',
  );
});

it('selects a simulation by its name first, and otherwise by its export', async () => {
  const project = new Project('exports');
  const words = ['default', 'withRestart', 'calm'].map((name) => `"my app/ids.sim.js:${name}"`);
  const { stdout, stderr } = await project.cli(`run ${words.join(' ')} --json`);
  const { runs } = JSON.parse(stdout) as { runs: { scenario: string }[] };
  expect(runs.map(({ scenario }) => scenario)).toEqual(['calm', 'with-restart']);
  expect(stderr).toEqual(matchMessage('calm', 'my app/ids.sim.js:quiet'));
  const unknown = await project.cli('run "my app/ids.sim.js:other"');
  expect(unknown.stderr).toEqual(matchMessage('calm, default, withRestart'));
  expect(unknown.code).toBe(4);
});
