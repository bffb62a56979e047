import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';
import { writeFiles } from '../project/inspect/project-folder.ts';
import { PASSWORD, recordLogin, sanitize } from '../lifecycle/record-login.ts';
import { PROGRAMS } from '../lifecycle/support.ts';

let shop: Workshop;

beforeEach(() => {
  shop = new Workshop();
});
afterEach(() => {
  shop.remove();
});

function writeProject(login: string, entries: object[]): void {
  writeFiles(shop.folder, {
    'package.json': { scripts: { start: 'node server.js' } },
    'server.js': `process.env.LOGIN = '${login}';\n${readFileSync(`${PROGRAMS}logins.cjs`, 'utf8')}`,
    'session.har': { log: { entries } },
  });
}

it.each([['bearer', ['./server.js'], 'scenarios/server.client.mjs']])(
  'gets past a %s login with a sanitized HAR file',
  async (login, args, file) => {
    writeProject(login, sanitize(await recordLogin(login)));
    const { code, stdout } = await shop.cli(['init', ...args, '--requests', 'session.har']);
    const text = readFileSync(shop.path(file), 'utf8');
    expect(code, stdout).toBe(0);
    expect(stdout).toMatch(
      /replaying session\.har:[^]*POST \/entrar: .*senha[^]*ok +\d+ +POST \/notes\n[^]*skipped +- +POST \/sair/,
    );
    expect(stdout + text).not.toContain(PASSWORD);
    const run = await shop.cli(['run', '--set', args.length > 0 ? 'faults=[]' : 'faults=none']);
    expect(run.code, run.stdout + run.stderr).toBe(0);
    expect(run.stdout).not.toContain('4xx');
  },
);

it('reports a recorded login that fails before anything else', async () => {
  writeProject('json', (await recordLogin('json')).toSpliced(1, 1));
  const { code, stdout } = await shop.cli(['init', '--requests', 'session.har']);
  expect(code).not.toBe(0);
  expect(readFileSync(shop.path('splitbrain.sim.mjs'), 'utf8')).not.toContain(PASSWORD);
  expect(stdout).toMatch(
    /Blocked: cannot replay session\.har:\s+POST \/entrar responded 401[^]*Operations of/,
  );
});

it('warns of a draft, and sends secrets and ordinary values exactly', async () => {
  const order =
    '{"coupon":"SUMMER2026SALE","accountId":1234567890123456789,"card":"4242424242424242"}';
  writeFiles(shop.folder, {
    'package.json': { scripts: { start: 'node server.js' } },
    'server.js': `require('node:http').createServer(async (request, response) => {
      const text = Buffer.concat(await request.toArray()).toString();
      response.writeHead(text === '${order}' ? 201 : 400).end('{}');
    }).listen(3000);`,
    'api.http': `POST /orders\n\n${order}\n\nPOST /stores\nContent-Type: application/json\n\n{ "name": "unfinished`,
  });
  const { code, stdout } = await shop.cli(['init', '--requests', 'api.http']);
  expect(code, stdout).toBe(0);
  expect(stdout).toMatch(/warning: api\.http:5: [^]*POST \/orders: card\n[^]*1 of 1 operations/);
  expect(readFileSync(shop.path('splitbrain.sim.mjs'), 'utf8')).not.toContain('4242');
  expect((await shop.cli(['run', '--set', 'faults=none'])).stdout).toMatch(
    /(\d+) responses \(2xx: \1\)/,
  );
});
