import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { unloadUserCode, withoutThreads, Workshop } from './cli.ts';
import { listUnprintedLines, readGuide } from './guide-output.ts';

const CAMPAIGN = '--seeds 1 -j 0 --strategy random --no-shrink --no-state --no-files'.split(' ');
const KNOWN = ['--known', 'corpus'];

let shop: Workshop;
beforeEach(async () => {
  await unloadUserCode();
  shop = new Workshop(withoutThreads);
});
afterEach(() => shop.remove());

const listNames = (failures) => [...new Set(failures.map(({ property }) => property))].sort();

/** Runs a campaign for its text and again for its JSON, and compares both with its JUnit file. */
async function fuzz(code, flags = []) {
  const command = ['fuzz', 'mine.yaml', ...CAMPAIGN, ...flags];
  const text = await shop.cli([...command, '--junit', 'junit.xml']);
  expect(text.code, text.stdout + text.stderr).toBe(code);
  const data = await shop.cli([...command.filter((flag) => flag !== '--accept'), '--json']);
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
    if (violated || inconclusive) expect(listCases('</')).not.toContain(key.split('/')[1]);
  for (const { entry } of json.knownNotSeen ?? [])
    for (const output of [text.stdout, xml]) expect(output).toContain(entry);
  return { failed, known, unseen: json.knownNotSeen };
}

async function verify(...flags) {
  const { code, stdout } = await shop.cli([
    'corpus',
    'verify',
    '--json',
    '--effort',
    '0.1',
    ...flags,
  ]);
  return [code, ...new Set(JSON.parse(stdout).entries.map(({ status }) => status))];
}

/** Writes two services, each of which crashes after a request if it is named in `broken`. */
function writeServices(broken: readonly string[], beforeRequest = ''): Promise<void> {
  const service = { entry: './server.mjs', restart: 'always' };
  const scenario = {
    name: 'mine',
    duration: '3s',
    faults: [],
    services: { cart: service, search: service },
    clients: { entry: './client.mjs', count: 1 },
  };
  shop.write('mine.yaml', JSON.stringify(scenario));
  shop.write(
    'client.mjs',
    `export async function client({ http, wait }) {
      for (const host of ['cart', 'search']) {
        await wait(200);
        ${beforeRequest}
        await http.get(host, '/' + host);
      }
    }`,
  );
  shop.write(
    'server.mjs',
    `import { createServer } from 'node:http';
    createServer((request, response) => {
      response.end('ok');
      const log = ${JSON.stringify(broken)}.includes(request.url.slice(1)) ? '' : '[]';
      setTimeout(function audit() { JSON.parse(log); }, 50);
    }).listen(3000);`,
  );
  return shop.reload();
}

it('a known bug passes, a second fails, and both get fixed', async () => {
  const crash = ['no-exceptions'];
  await writeServices(['cart']);
  expect((await fuzz(1)).failed).toEqual(crash);
  expect(await fuzz(0, [...KNOWN, '--accept'])).toMatchObject({ known: crash, unseen: [] });
  expect(await verify()).toEqual([0, 'still failing']);

  await writeServices(['cart', 'search']);
  expect((await fuzz(1, KNOWN)).failed).toEqual(crash);

  await writeServices([]);
  const { known, unseen } = await fuzz(0, KNOWN);
  expect(known).toEqual([]);
  expect(listNames(unseen.map(({ violation }) => violation))).toEqual(crash);
  expect(await verify('--update')).toEqual([0, 'fixed']);

  await writeServices(['cart']);
  expect(await verify()).toEqual([1, 'still failing']);
});

it('services that --set changed stay known, and are verified with their current file', async () => {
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
  const { stdout } = await shop.cli(['run', 'mine.yaml', '--set', 'clients.count=2']);
  const [, replay] = /npx splitbrain (replay .*)/.exec(stdout);
  expect(await shop.cli(replay.split(' '))).toMatchObject({ code: 1 });
  expect(await shop.cli([...command, '--accept'])).toMatchObject({ code: 0 });
  expect(await shop.cli(command)).toMatchObject({ code: 0 });
  write('[]');
  await shop.reload();
  expect(await verify('--update')).toEqual([0, 'fixed']);
  const { entries } = JSON.parse(
    (await shop.cli(['corpus', 'verify', '--json', '--effort', '0.5'])).stdout,
  );
  expect(entries[0].tried.timing + entries[0].tried.seed).toBe(6);
  write('{');
  await shop.reload();
  expect(await verify()).toEqual([1, 'still failing']);
});

it('an accepted crash does not pass a campaign in which no request succeeds', async () => {
  await writeServices([], "JSON.parse('');");
  expect(await shop.cli(['fuzz', 'mine.yaml', ...CAMPAIGN, ...KNOWN, '--accept'])).toMatchObject({
    code: 2,
  });
});

it('the debugging guide walks the loop with the exit codes and the output that it states', async () => {
  const page = readGuide('debugging.md');
  const [, scenario] = /```yaml\n([^]*?)```/.exec(page);
  const steps = [...page.matchAll(/^npx splitbrain (.*?) +# exits with (\d)/gm)];
  expect(steps.length).toBeGreaterThan(5);
  const [fix, accept] = [page.indexOf('`reads: readIndex`'), page.indexOf('## Accept a failure')];
  let printed = '';
  for (const { 1: command, 2: code, index } of steps) {
    const isFixed = index > fix && index < accept;
    shop.write('reads.yaml', isFixed ? scenario.replace('leaderLocal', 'readIndex') : scenario);
    // Only the output of the first search is quoted.
    const line = command.replace(
      '--seeds 10',
      `--seeds 10..10${index < fix ? '' : ' --shrink-runs 1'}`,
    );
    const result = await shop.cli(
      line.replace(/^fuzz/, '$& -j 0').replace('verify', '$& --effort 0.02'),
    );
    expect(result.code, command + result.stdout + result.stderr).toBe(Number(code));
    printed += result.stdout;
  }
  // These lines count the runs.
  expect(listUnprintedLines(page, printed)).toEqual([
    expect.stringContaining('of 10 runs'),
    expect.stringContaining('Tried'),
  ]);
});
