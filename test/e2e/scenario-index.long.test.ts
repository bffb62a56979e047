import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, describe, expect, it } from 'vitest';

import { Workshop } from './cli.ts';
import { sample } from '../support/sample.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

/** Returns the sections of a guide, each with the commands in its table and their quoted output. */
function readGuide(name: string) {
  const text = readFileSync(join(import.meta.dirname, '../../docs/reference', name), 'utf8');
  const [, ...sections] = text.split(/^##+ /m);
  return sections.map((section) => {
    const [heading, ...lines] = section.split('\n');
    const [, , ...table] = lines.filter((line) => line.startsWith('|'));
    const rows = table.map((line) => {
      const [, , command, output] = line
        .split('|')
        .map((cell) => cell.match(/(?<=^ `|[ ，]`)[^`]+(?=`)/g));
      return { command: command![0].replace(/^splitbrain /, ''), quotes: output! };
    });
    return { heading: heading!, rows };
  });
}

const ENGLISH = readGuide('scenario-index.md');
const CHINESE = readGuide('scenario-index.zh.md');
const ROWS = ENGLISH.flatMap(({ rows }) => rows);

it('both guides have the same commands and output for all 151 claims', () => {
  expect(ROWS).toHaveLength(151);
  expect(CHINESE.map(({ rows }) => rows)).toEqual(ENGLISH.map(({ rows }) => rows));
});

it.each(sample([...new Set(ROWS.map(({ command }) => command))]))(
  'splitbrain %s prints what the guide quotes',
  async (command) => {
    const args = command.match(/'[^']*'|\S+/g)!.map((arg) => arg.replaceAll("'", ''));
    const { code, stdout, stderr } = await workshop.cli(
      args[0] === 'run' ? [...args, '--no-files'] : args,
    );
    expect(code, stderr).toBe(0);
    const output = stdout.replaceAll(/\s+/g, ' ');
    for (const { quotes } of ROWS.filter((row) => row.command === command))
      for (const quote of quotes) expect(output).toContain(quote);
  },
);

describe.each([
  ['English', ENGLISH],
  ['Chinese', CHINESE],
])('a search for a heading in %s', (_, sections) => {
  it.each(sections)('finds the scenarios of $heading', async ({ heading, rows }) => {
    const { stdout } = await workshop.cli(['list', heading, '--json']);
    const best = JSON.parse(stdout)
      .scenarios.slice(0, 5)
      .map(({ name }: { name: string }) => name.split('/')[1]);
    const named = rows.flatMap(({ command }) => command.split(' '));
    // A chapter has no commands of its own.
    expect(
      rows.length === 0 ? best : best.filter((name: string) => named.includes(name)),
      best.join(' '),
    ).not.toEqual([]);
  });
});
