import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { unloadUserCode, withoutThreads, Workshop } from './cli.ts';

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

it('an accepted crash does not pass a campaign in which no request succeeds', async () => {
  await writeServices([], "JSON.parse('');");
  expect(await shop.cli(['fuzz', 'mine.yaml', ...CAMPAIGN, ...KNOWN, '--accept'])).toMatchObject({
    code: 2,
  });
});
