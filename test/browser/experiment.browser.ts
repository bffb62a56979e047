import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

import { afterAll, expect, it } from 'vitest';

import { Browser } from './browser.ts';
import { Reports } from './reports.ts';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const MARKUP = '<img src=x onerror=alert(1)>';
const SECRET = 'k3Jx9Qm2Vb7Lp4Zt';

const SERVER = `const taken = new Set();
require('node:http').createServer(async ({ url }, response) => {
  if (taken.has(url)) return response.writeHead(409).end(); // ${MARKUP} ${SECRET}
  await fetch('http://payments/charges', { method: 'POST' });
  taken.add(url);
  response.writeHead(201).end();
}).listen(80);`;

const SCENARIO = `name: booking
services:
  api: { entry: ./api.cjs, envFile: ./.env, dependsOn: [payments] }
  payments: { http: { POST /charges: { status: 201 } } }
clients: { entry: ./client.mjs }
checks: { requests-linearizable: true }
duration: 5s
`;

const browser = new Browser();
const reports = new Reports();
afterAll(async () => {
  await browser.close();
  reports.close();
});

it('opens the report of a race on its two operations', async () => {
  const { workshop } = reports;
  workshop.write('api.cjs', SERVER);
  workshop.write('.env', `API_TOKEN=${SECRET}\n`);
  workshop.write(
    'client.mjs',
    `export const client = ({ http }) => http.post('api', '/seats/7', '${MARKUP}');`,
  );
  const file = await reports.write('race', [
    workshop.write('booking.yaml', SCENARIO),
    '--seed',
    '1.e1',
  ]);
  const { page, errors } = await browser.open(file, { width: 1440, height: 900 });
  const getBox = async (selector: string) => (await page.locator(selector).first().boundingBox())!;

  const pause = await getBox('.race .disturbance');
  const second = await getBox('.race .request:has-text("second")');
  expect(second.x).toBeGreaterThan(pause.x + pause.width);
  expect(second.y).toBeGreaterThan(pause.y);
  expect(second.y).toBeLessThan((await getBox('.race .resumption')).y);
  expect(await page.locator('.outcomes').first().innerText()).toMatch(/201, 201[^]*201, 409/);
  expect(await page.locator('.excerpt mark').innerText()).toContain('await fetch');

  const text = await page.locator('#story').innerText();
  expect(text).toContain(`// ${MARKUP}`);
  expect(text).not.toContain(SECRET);
  expect(await page.locator('#story img').count()).toBe(0);

  const [, fromS, toS] = /([\d.]+) s to ([\d.]+) s/.exec(
    await page.getByTestId('shown').innerText(),
  )!;
  expect(Number(toS) - Number(fromS)).toBeLessThan(1);
  expect(await page.locator('#inspector h2').innerText()).toContain('POST /charges');
  await page.evaluate(AXE);
  const { violations } = await page.evaluate<{ violations: { id: string }[] }>(
    'axe.run({ resultTypes: ["violations"] })',
  );
  expect(violations.map(({ id }) => id)).toEqual([]);
  expect(errors).toEqual([]);
});
