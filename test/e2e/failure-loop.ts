import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';

import type { CliProcess } from './cli-process.ts';
import { Workshop } from './cli.ts';
import { SYSTEMS } from './loop-systems.ts';

export const CAMPAIGN = '--seeds 3 -j 0 --strategy random --no-shrink --no-state --no-files'.split(
  ' ',
);
export const KNOWN = ['--known', 'corpus'];

export function createProject(): Workshop {
  const shop = new Workshop();
  onTestFinished(() => shop.remove());
  mkdirSync(shop.path('node_modules'));
  symlinkSync(join(import.meta.dirname, '../..'), shop.path('node_modules/splitbrain'));
  return shop;
}

const listNames = (failures) => [...new Set(failures.map(({ property }) => property))].sort();

/** Runs a campaign for its text and again for its JSON, and compares both with its JUnit file. */
async function fuzz(cli, shop, code, flags = []) {
  const command = ['fuzz', 'system.mjs', ...CAMPAIGN, ...flags];
  const text = await cli.run(shop, [...command, '--junit', 'junit.xml']);
  expect(text.code, text.stdout + text.stderr).toBe(code);
  const data = await cli.run(shop, [...command.filter((flag) => flag !== '--accept'), '--json']);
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

export async function verify(cli, shop, ...flags) {
  const { code, stdout } = await cli.run(shop, ['corpus', 'verify', '--json', ...flags]);
  return [code, ...new Set(JSON.parse(stdout).entries.map(({ status }) => status))];
}

/** Accepts the first bug of a system, finds its second, fixes both, and brings the first back. */
export async function walkLoop(cli: CliProcess, shop: Workshop, name: string): Promise<void> {
  const { write, failures } = SYSTEMS[name];
  const edit = (...bugs) => {
    for (const [file, text] of Object.entries(write(...bugs))) shop.write(file, text);
    return cli.restart();
  };

  await edit(true, false);
  expect((await fuzz(cli, shop, 1)).failed).toContain(failures[0]);
  expect(await fuzz(cli, shop, 0, [...KNOWN, '--accept'])).toMatchObject({
    known: expect.arrayContaining([failures[0]]),
    unseen: [],
  });
  expect(await verify(cli, shop)).toEqual([0, 'still failing']);

  await edit(true, true);
  expect((await fuzz(cli, shop, 1, KNOWN)).failed).toContain(failures[1]);

  await edit(false, false);
  const { known, unseen } = await fuzz(cli, shop, 0, KNOWN);
  expect(known).toEqual([]);
  expect(listNames(unseen.map(({ violation }) => violation))).toContain(failures[0]);
  expect(await verify(cli, shop, '--update')).toEqual([0, 'fixed']);

  await edit(true, false);
  const back = await cli.run(shop, ['corpus', 'verify']);
  expect(back).toMatchObject({ code: 1, stdout: expect.stringContaining('still failing') });
}
