// Builds the documentation site once, under a base path as on GitHub Pages, and uses it.
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import { Browser, type OpenPage } from './browser.ts';

const MAIN = join(import.meta.dirname, '../../site/main.mjs');
const workshop = new Workshop();
const out = workshop.path('out');
const browser = new Browser();
let server: ChildProcess;
let site: string;
let opened: OpenPage;
let page: Page;

beforeAll(async () => {
  const args = [MAIN, '--serve', '--port', '0', '--base', 'splitbrain', '--out', out];
  server = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let stderr = '';
  server.stderr!.on('data', (chunk) => (stderr += chunk));
  for await (const line of createInterface(server.stdout!)) {
    site = /http:\/\/127\.0\.0\.1:\d+\/splitbrain\//.exec(line)?.[0];
    if (site !== undefined) break;
  }
  if (site === undefined) throw new Error(`The site was not built:\n${stderr}`);
  opened = await browser.openBlank(site, { reducedMotion: true });
  ({ page } = opened);
}, 600_000);

afterEach(() => {
  expect(opened.errors).toEqual([]);
  // The playground starts its worker from a blob.
  expect(opened.requests.filter((url) => !/^(?:blob|data):/.test(url))).toEqual([]);
});

afterAll(async () => {
  server.kill();
  await browser.close();
  workshop.remove();
});

async function visit(path: string): Promise<void> {
  await page.goto(site + path);
  await page.waitForFunction(() => '__vue_app__' in document.querySelector('#app')!);
}

const listBuiltPages = (): string[] =>
  readdirSync(out, { recursive: true, encoding: 'utf8' }).filter(
    (path) => path.endsWith('.html') && !path.startsWith('playground'),
  );

it('navigates by the top bar and the sidebar', async () => {
  await visit('');
  expect(await page.locator('h1').innerText()).toContain('splitbrain');
  await page.locator('.VPNavBar').getByRole('link', { name: 'Reference' }).click();
  await page.locator('.VPSidebar').getByRole('link', { name: 'Properties' }).click();
  await page.locator('h1', { hasText: 'Properties' }).waitFor();
  expect(page.url()).toBe(`${site}docs/reference/properties.html`);
});

it.each([
  ['checkQuorum', 'config.html#raft'],
  ['熔断', 'scenario-index.zh.html'],
])('finds %s', async (term, target) => {
  await visit('');
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByPlaceholder('Search').fill(term);
  await page.locator(`.VPLocalSearchBox a[href*="${target}"]`).first().click();
  await page.waitForURL((url) => url.href.includes(target));
});

it('ranks the glossary and the guides above the tables of a benchmark', async () => {
  await visit('');
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.getByPlaceholder('Search').fill('fencing');
  const results = page.locator('.VPLocalSearchBox a.result');
  await results.nth(4).waitFor();
  const links = await results.evaluateAll((all) => all.map((one) => one.getAttribute('href')));
  expect(links[0]).toContain('glossary.html');
  expect(links.slice(0, 5).filter((link) => link.includes('lock-comparison'))).toEqual([]);
});

it('has the target of every link and image, with its anchor', () => {
  const read = (path: string): string => readFileSync(join(out, path), 'utf8');
  const pages = new Map(listBuiltPages().map((path) => [path, read(path)]));
  const lost = [...pages].flatMap(([path, html]) =>
    [...html.matchAll(/<(?:a|img)\b[^>]* (?:href|src)="(?!\w+:)([^"]+)"/g)].flatMap(([, link]) => {
      const url = decodeURI(new URL(link, site + path).href);
      const [target, anchor] = url.replace(site, '').split('#');
      const file = target.replace(/(?<=^|\/)$/, 'index.html');
      const hasAnchor = !anchor || !pages.has(file) || pages.get(file).includes(` id="${anchor}"`);
      return existsSync(join(out, file)) && hasAnchor ? [] : [`${path}: ${link}`];
    }),
  );
  expect(lost).toEqual([]);
  expect([...pages.keys()]).toEqual(
    expect.arrayContaining(['README.zh.html', 'CHANGELOG.html', 'examples/raft-lab/index.html']),
  );
});

it('fits every kind of page on a phone, and its top bar on a tablet', async () => {
  const overflows = (): Promise<boolean> =>
    page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
  const findBuilt = (pattern: RegExp): string =>
    listBuiltPages().find((path) => pattern.test(path));
  await page.setViewportSize({ width: 360, height: 740 });
  for (const path of [
    '',
    'docs/guides/debugging.html',
    'docs/protocols/lock-comparison.html',
    findBuilt(/\.m?js\.html$/),
    'examples/raft-lab/kit/',
  ]) {
    await visit(path);
    expect.soft(await overflows(), path).toBe(false);
  }
  await page.getByRole('button', { name: 'mobile navigation' }).click();
  await page.locator('.VPNavScreen').getByRole('link', { name: 'Playground' }).click();
  await page.locator('#guide .main a').first().waitFor();
  expect(await overflows(), 'the playground').toBe(false);

  await page.setViewportSize({ width: 768, height: 1024 });
  await visit('');
  expect(await overflows(), 'a tablet').toBe(false);
});

it('does not build with a dead link or a dead anchor, and names the page', () => {
  const source = workshop.path('source');
  mkdirSync(join(source, 'docs'), { recursive: true });
  writeFileSync(join(source, 'README.md'), '# A\n\n## 2PC & `init`\n\n```sh\n# comment\n```\n');
  writeFileSync(join(source, 'README.zh.md'), '# 甲\n\n[甲](#甲)\n');
  writeFileSync(
    join(source, 'docs/README.md'),
    '[a](../README.md#2pc--init)\n[b](missing.md)\n\n[c](../README.md#comment)\n',
  );
  const args = [MAIN, '--source', source, '--out', workshop.path('unbuilt')];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(status).toBe(1);
  expect(stderr.match(/^\S+ dead link [^:]+/gm)).toEqual([
    'docs/README.md:2: dead link missing.md',
    'docs/README.md:4: dead link ../README.md#comment',
  ]);
});
