import { afterAll, beforeAll, expect, it } from 'vitest';

import { withoutThreads, Workshop } from './cli.ts';
import { checkSuggestions, collectSuggestions, listSuggestions } from './suggestions.ts';

const SOUND = 'protocol: raft\ntopology: { servers: 3, clients: 3 }\nduration: 600ms\n';
const BUG = `${SOUND.replace('servers: 3', 'servers: 4')}bug: half-is-enough\nfaults: network\n`;

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop(withoutThreads);
  shop.write('sound.yaml', SOUND);
  shop.write('bug.yaml', BUG);
});
afterAll(() => {
  shop.remove();
});

it.each([
  'fuzz sound.yaml --seeds 2',
  'fuzz bug.yaml --seeds 1 --shrink-runs 3',
  'fuzz bug.yaml --seeds 1 --no-shrink --resume',
])('the suggestions of `%s` work', async (line) => {
  const args = line.split(' ');
  const result = await shop.cliAndFollow(args);
  expect(result.code, result.stderr).toBeLessThan(3);
});

it('reproduces a shrink with a time limit by a replay', async () => {
  await shop.cli('fuzz bug.yaml --seeds 1 --no-shrink'.split(' '));
  const { stdout } = await shop.cliAndFollow('shrink last-failed --time 2s --runs 3'.split(' '));
  expect(stdout).toMatch(/Reproduce +npx splitbrain replay /);
});

it('does not advise --resume after an unfinished --accept', async () => {
  const args = 'fuzz sound.yaml --strategy systematic --time 300ms --known none --accept'.split(
    ' ',
  );
  const suggestions = listSuggestions(args, await shop.cli(args));
  expect(suggestions.flatMap((one) => one.args)).not.toContain('--resume');
});

it.each([
  '  Reproduce   npx splitbrain replay a.yaml --sead 1',
  'Use `splitbrain corpus\n  check` to see why.',
  'Interrupted; continue with --resume.',
])('finds the invalid suggestion in %j', async (stdout) => {
  await checkSuggestions();
  collectSuggestions(['fuzz', '--known', 'corpus', '--accept'], { code: 1, stdout, stderr: '' });
  expect(await checkSuggestions()).toHaveLength(1);
});
