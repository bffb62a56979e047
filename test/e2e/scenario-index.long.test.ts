import { afterAll, describe, expect, it } from 'vitest';

import { readChapters } from '../../src/cli/report/read-chapters.ts';
import { Workshop } from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

const SECTIONS = readChapters().flatMap(({ title, sections }) => [
  ...(sections[0]!.title === undefined ? [] : [{ title, claims: [] }]),
  ...sections.map((section) => ({ title, ...section })),
]);

describe.each(['en', 'zh'] as const)('a search for a heading in %s', (language) => {
  const sections = SECTIONS.map(({ title, claims }) => ({ heading: title[language], claims }));
  it.each(sections)('finds the scenarios of $heading', async ({ heading, claims }) => {
    const { stdout } = await workshop.cli(['list', heading, '--json']);
    const best = JSON.parse(stdout)
      .scenarios.slice(0, 5)
      .map(({ name }: { name: string }) => name.split('/')[1]);
    const named = claims.flatMap(({ scenarios }) => scenarios);
    // A chapter has no commands of its own.
    expect(
      claims.length === 0 ? best : best.filter((name: string) => named.includes(name)),
      best.join(' '),
    ).not.toEqual([]);
  });
});
