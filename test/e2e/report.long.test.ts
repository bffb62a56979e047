import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';

import { afterAll, describe, expect, it } from 'vitest';

import { unpackReport } from '../../src/report/html/container.ts';
import { packagePath } from '../../src/util/package-paths.ts';
import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

function lastFolder(): string {
  return readFileSync(workshop.path('.splitbrain/runs/last'), 'utf8').trim();
}

describe('splitbrain report', () => {
  it('writes one self-contained file next to the run', async () => {
    await workshop.cli(['run', 'vote-once']);
    const { code, stdout } = await workshop.cli(['report', 'last']);
    expect(code).toBe(0);
    expect(stdout).toContain(`${lastFolder()}/report.html`);
    const html = readFileSync(workshop.path(lastFolder(), 'report.html'), 'utf8');
    expect(html).toContain("default-src 'none'");
    expect(html).not.toMatch(/<(script|img|link|iframe)[^>]+(src|href)=/);
  });

  it.each([
    ['', []],
    [' of a long run', ['--set', 'duration=100s']],
  ])('includes the source lines of the events%s', async (_, change) => {
    await workshop.cli(['report', 'vote-once', ...change, '-o', 'lines.html']);
    const html = readFileSync(workshop.path('lines.html'), 'utf8');
    const [, data] = />\s*([\w+/=]{1000,})\s*</.exec(html)!;
    const { runs } = unpackReport(inflateRawSync(Buffer.from(data!, 'base64')));
    const { places } = runs[0]!.head;
    expect(places.length).toBeGreaterThan(2);
    for (const place of places)
      expect(place).toMatch(/^protocols\/consensus\/raft\/[\w/-]+\.ts:\d+$/);
  });

  it('exits with 4 for an unknown scenario', async () => {
    const { code, stderr } = await workshop.cli(['report', 'no-such-scenario']);
    expect([code, stderr]).toEqual([4, matchMessage()]);
  });

  it('explains what was expected for a folder that is not a run', async () => {
    mkdirSync(workshop.path('foreign'));
    const { code, stderr } = await workshop.cli(['report', 'foreign']);
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage('foreign', 'run.json', 'splitbrain run'));
  });

  it('reports a missing run folder', async () => {
    const { code, stderr } = await workshop.cli(['report', '.splitbrain/runs/gone/00000000-1']);
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage('.splitbrain/runs/gone/00000000-1'));
  });

  it('names a truncated run.json', async () => {
    await workshop.cli(['run', 'vote-once']);
    const record = workshop.path(lastFolder(), 'run.json');
    const text = readFileSync(record, 'utf8');
    writeFileSync(record, text.slice(0, text.indexOf('"seed"') + 3));
    const { code, stderr } = await workshop.cli(['report', 'last']);
    expect(code).toBe(64);
    expect(stderr).toContain('run.json: ');
    expect(stderr).toEqual(matchMessage('splitbrain run'));
  });

  it('exits with 3 and names both versions if a run of another version diverges', async () => {
    await workshop.cli(['run', 'vote-once']);
    const record = workshop.path(lastFolder(), 'run.json');
    const json = JSON.parse(readFileSync(record, 'utf8')) as Record<string, unknown>;
    writeFileSync(
      record,
      JSON.stringify({ ...json, splitbrain: '0.0.7', hash: 'feedfacefeedface' }),
    );
    const { code, stderr } = await workshop.cli(['report', 'last']);
    expect(code).toBe(3);
    expect(stderr).toContain('expected trace feedfacefeedface');
    expect(stderr).toEqual(matchMessage('0.0.7'));
  });

  it('rejects a truncated campaign file and an unknown format version', async () => {
    workshop.write('cut.json', '{ "format": "splitbrain-fuzz/1", "seeds": 4, "buck');
    expect(await workshop.cli(['report', 'cut.json'])).toMatchObject({
      code: 64,
      stderr: matchMessage('cut.json', 'truncated'),
    });
    workshop.write('other.json', '{ "format": "splitbrain-fuzz/9" }');
    expect(await workshop.cli(['report', 'other.json'])).toMatchObject({
      code: 64,
      stderr: expect.stringContaining('reads splitbrain-fuzz/2') as unknown,
    });
  });

  it('suggests a fix for an unwritable output path', async () => {
    workshop.write('taken', '');
    const { code, stderr } = await workshop.cli(['report', 'vote-once', '-o', 'taken/report.html']);
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage('-o'));
  });
});

it('shrink names the source line of the first difference from a passing run', async () => {
  const scenario = packagePath('test/compat/e8ba7c0/files/votes-twice.yaml');
  const { stdout } = await workshop.cli(['shrink', scenario, '--seed', '6', '-v']);
  const [, file, line] = /failing: \w+ (?:send|drop) .* at (protocols\/\S+):(\d+)/.exec(stdout)!;
  const source = readFileSync(packagePath(`src/${file!}`), 'utf8');
  expect(source.split('\n')[Number(line) - 1]).toContain('send');
});
