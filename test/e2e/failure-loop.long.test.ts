import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { displayName } from '../../src/util/index.ts';
import { Workshop } from './cli.ts';
import { SYSTEMS } from './loop-systems.ts';
import { sampleTests } from '../support/sample-tests.ts';

sampleTests(1);

const ROOT = join(import.meta.dirname, '../..');
const CAMPAIGN = '--seeds 3 -j 0 --strategy random --no-shrink --no-state --no-files'.split(' ');
const KNOWN = ['--known', 'corpus'];

let shop: Workshop;
beforeEach(() => {
  shop = new Workshop();
  mkdirSync(shop.path('node_modules'));
  symlinkSync(ROOT, shop.path('node_modules/splitbrain'));
});
afterEach(() => {
  shop.remove();
});

const listNames = (failures) =>
  [...new Set(failures.map(({ property }) => displayName(property)))].sort();

/** Runs a campaign for its text and again for its JSON, and compares both with its JUnit file. */
function fuzz(code, flags = []) {
  const command = ['fuzz', 'system.mjs', ...CAMPAIGN, ...flags];
  const text = shop.spawned([...command, '--junit', 'junit.xml']);
  expect(text.code, text.stdout + text.stderr).toBe(code);
  const data = shop.spawned([...command.filter((flag) => flag !== '--accept'), '--json']);
  const json = JSON.parse(data.stdout);
  expect([data.code, json.verdict]).toEqual([code, code === 0 ? 'passed' : 'violated']);
  expect(text.stdout).toContain(`${json.passed} passed, ${json.failed} failed, 0 inconclusive`);

  const xml = readFileSync(shop.path('junit.xml'), 'utf8');
  const listCases = (body) =>
    [...xml.matchAll(new RegExp(`classname="mine" name="([^"]+)"[^>]*>\\s*${body}`, 'g'))]
      .map(([, name]) => name)
      .sort();
  const failed = listNames([...json.buckets, ...(json.alsoViolated ?? [])]);
  const known = listNames(json.knownFailures ?? []);
  expect(listCases('<failure')).toEqual(failed);
  expect(xml.includes('<failure')).toBe(code !== 0);
  for (const name of [...failed, ...known]) expect(text.stdout).toContain(`mine: ${name}`);
  for (const [key, { violated, inconclusive }] of Object.entries(json.properties))
    if (violated || inconclusive)
      expect(listCases('</')).not.toContain(displayName(key.split('/')[1]));
  for (const { entry } of json.knownNotSeen ?? [])
    for (const output of [text.stdout, xml]) expect(output).toContain(entry);
  return { failed, known, unseen: json.knownNotSeen };
}

function verify(...flags) {
  const { code, stdout } = shop.spawned(['corpus', 'verify', '--json', ...flags]);
  return [code, ...new Set(JSON.parse(stdout).entries.map(({ status }) => status))];
}

it.each(Object.keys(SYSTEMS))(
  '%s: a known bug passes, a second fails, and both get fixed',
  (name) => {
    const { write, failures } = SYSTEMS[name];
    const edit = (...bugs) => {
      for (const [file, text] of Object.entries(write(...bugs))) shop.write(file, text);
    };

    edit(true, false);
    expect(fuzz(1).failed).toContain(failures[0]);
    expect(fuzz(0, [...KNOWN, '--accept'])).toMatchObject({
      known: expect.arrayContaining([failures[0]]),
      unseen: [],
    });
    expect(verify()).toEqual([0, 'still failing']);

    edit(true, true);
    expect(fuzz(1, KNOWN).failed).toContain(failures[1]);

    edit(false, false);
    const { known, unseen } = fuzz(0, KNOWN);
    expect(known).toEqual([]);
    expect(listNames(unseen.map(({ violation }) => violation))).toContain(failures[0]);
    expect(verify('--update')).toEqual([0, 'fixed']);

    edit(true, false);
    const back = shop.spawned(['corpus', 'verify']);
    expect(back).toMatchObject({ code: 1, stdout: expect.stringContaining('still failing') });
  },
);

it('services that --set changed stay known, and are verified with their current file', () => {
  const write = (log) =>
    shop.write(
      'mine.yaml',
      `{ name: mine, duration: 1s, faults: [], clients: { entry: ./client.mjs },
         services: { api: { entry: ./server.mjs, restart: always, env: { LOG: '${log}' } } } }`,
    );
  shop.write(
    'client.mjs',
    "export const client = async ({ http, wait }) => { await wait(100); await http.get('api', '/'); };",
  );
  shop.write(
    'server.mjs',
    `import { createServer } from 'node:http';
     createServer((_, response) => {
       response.end();
       setTimeout(() => JSON.parse(process.env.LOG), 200);
     }).listen(3000);`,
  );
  write('[');
  const command = ['fuzz', 'mine.yaml', ...CAMPAIGN, ...KNOWN, '--set', 'clients.count=2'];
  expect(shop.spawned([...command, '--accept'])).toMatchObject({ code: 0 });
  expect(shop.spawned(command)).toMatchObject({ code: 0 });
  write('[]');
  expect(verify('--update')).toEqual([0, 'fixed']);
  const { entries } = JSON.parse(
    shop.spawned(['corpus', 'verify', '--json', '--effort', '2']).stdout,
  );
  expect(entries[0].tried.timing + entries[0].tried.seed).toBe(24);
  write('{');
  expect(verify()).toEqual([1, 'still failing']);
});

it('an accepted crash does not pass a campaign in which no request succeeds', () => {
  const files = SYSTEMS.service.write(false, false);
  shop.write('server.mjs', files['server.mjs']);
  shop.write(
    'system.mjs',
    files['system.mjs'].replace('wait(200)', "wait(200).then(() => JSON.parse(''))"),
  );
  expect(shop.spawned(['fuzz', 'system.mjs', ...CAMPAIGN, ...KNOWN, '--accept'])).toMatchObject({
    code: 2,
  });
});

it('the debugging guide walks the loop with the exit codes that it states', async () => {
  const page = readFileSync(join(ROOT, 'docs/guides/debugging.md'), 'utf8');
  const [, scenario] = /```yaml\n([^]*?)```/.exec(page);
  const steps = [...page.matchAll(/^npx splitbrain (.*?) +# exits with (\d)/gm)];
  expect(steps.length).toBeGreaterThan(5);
  for (const { 1: command, 2: code, index } of steps) {
    const isFixed = index > page.indexOf('`reads: readIndex`');
    shop.write('reads.yaml', isFixed ? scenario.replace('anyLocal', 'readIndex') : scenario);
    const result = await shop.cli(command.split(' '));
    expect(result.code, command + result.stdout + result.stderr).toBe(Number(code));
  }
});
