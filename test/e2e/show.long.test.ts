import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';
import { SCENARIOS } from './scenario-texts.ts';

let shop: Workshop;

beforeAll(() => {
  shop = new Workshop();
  for (const [name, text] of Object.entries(SCENARIOS)) shop.write(`${name}.yaml`, text);
});
afterAll(() => {
  shop.remove();
});

const show = (...args: readonly string[]) => shop.cli(['show', ...args]);

describe('splitbrain show', () => {
  it('prints one line per event, a lane per node, and a footer with counts', async () => {
    const { code, stdout } = await show('passes.yaml', '--to', '20', '--ascii');
    expect(code).toBe(0);
    const [title, legend, head, ...rest] = stdout.trimEnd().split('\n');
    const [foot, ...rows] = rest.reverse();
    expect(title).toMatch(/^passes {3}seed 1 {3}trace [0-9a-f]{16} {3}\d+ events {3}/);
    expect(legend).toContain('x dropped');
    expect(head).toMatch(/^ +event +time {2}n1 n2 n3 c1 c2 {2}details$/);
    expect(rows.length).toBeGreaterThan(10);
    for (const row of rows) expect(row).toMatch(/^ *\d+ +\d\.\d{6} s {2}/);
    expect(foot).toMatch(/^shown: \d+ of [\d,]+ rows, \d+ of \d+ states \(events 0 to 20\)$/);
    expect(stdout).toMatch(/^[\x00-\x7f]*$/);
  });

  it('shows every row without a filter', async () => {
    const { stdout } = await show('passes.yaml');
    const [, shown, all] = /shown: ([\d,]+) of ([\d,]+) rows/m.exec(stdout)!;
    expect(shown).toBe(all);
    const rows = stdout.split('\n').filter((line) => /^ *\d+ +\d\.\d{6} s/.test(line));
    expect(rows.filter((line) => !line.includes('⇒'))).toHaveLength(Number(all!.replace(',', '')));
  });

  it('counts states separately from rows', async () => {
    const { stdout } = await show('showcase', '--kind', 'state', '--node', 'n1');
    const lines = stdout.split('\n').filter((line) => line.includes('⇒ n1: '));
    expect(lines.length).toBeGreaterThan(5);
    expect(stdout).toMatch(
      new RegExp(
        `\nshown: 0 of 2,182 rows, ${lines.length} of \\d+ states \\(node n1; kind state\\)\n$`,
      ),
    );
  });

  it('shows a dropped message with the responsible fault', async () => {
    const { stdout } = await show('showcase', '--event', 'cut', '--around', '3');
    expect(stdout).toMatch(/╥ .* fault starts: cut /);
    expect(stdout).toMatch(/║.*× .* dropped \(partition, cut\): AppendEntries .* from n1 to n2/);
  });

  it('--timeline shows faults, roles and client operations, and counts the rest', async () => {
    const { stdout } = await show('showcase', '--timeline');
    for (const expected of [
      'n2 becomes leader in term 2',
      '⇒ n1: follower t2',
      'c2 completes: read x ok -> 10',
      'fault ends: cut',
      'all faults are healed',
    ])
      expect(stdout).toContain(expected);
    expect(stdout).not.toContain('receives AppendEntries');
    expect(stdout).toMatch(/⋮ \d+ send, /);
  });

  it('--why leads back to the nearest fault or client operation', async () => {
    const violation = (await show('showcase', '--why', 'violation')).stdout;
    expect(violation).toMatch(
      /^linearizable: Stale read: .*\n +\d+ +[\d.]+ s {2}c2 completes: read x ok -> 10\n/,
    );
    expect(violation).toContain('[leader t1 log 1..5 commit 3]');
    expect(violation).toEqual(matchMessage(/chain/i, 'client'));
    expect(violation).toMatch(/events \d+ to \d+ {2}cut /);
    const [, election] = / (\d+) .* n2 starts an election/.exec(
      (await show('showcase', '--timeline')).stdout,
    )!;
    const elected = (await show('showcase', '--why', election!)).stdout;
    expect(elected).toEqual(matchMessage('←', 'partition, cut', 'AppendEntries'));
    expect(elected).toEqual(matchMessage(/chain/i, 'fault'));
  });

  it('--op shows the events of one operation', async () => {
    const { stdout } = await show('showcase', '--op', '3');
    expect(stdout).toContain('c2 invokes: read x');
    expect(stdout).toContain('c2 completes: read x ok -> 10');
    expect(stdout).not.toContain('AppendEntries');
  });

  it.each([
    [['--node', 'n9'], matchMessage('--node n9', 'n1, n2, n3, c1, c2')],
    [['--kind', 'marc'], matchMessage('--kind marc', 'start, deliver')],
    [['--op', '9999'], matchMessage('--op 9999', '#0')],
    [['--event', '999999'], matchMessage(999999, 1)],
    [['--event', 'f9'], matchMessage('"f9"', 'violation', '#3')],
    [['--why', 'violation'], matchMessage(/violat/)],
    [['--around', '3'], matchMessage('--around', '--event')],
  ])('%j is rejected with the valid values', async (args, expected) => {
    const { code, stdout, stderr } = await show('passes.yaml', ...args);
    expect([code, stdout]).toEqual([64, '']);
    expect(stderr).toEqual(expected);
  });

  it('wraps lines at --width', async () => {
    const { stdout } = await show('showcase', '--width', '100', '--to', '300');
    expect(stdout).not.toMatch(/^ .{100}/m);
    const whole = (await show('showcase', '--to', '300')).stdout;
    expect(stdout.replaceAll(/\s/g, '')).toBe(whole.replaceAll(/\s/g, ''));
  });

  it('uses color only on request, and NO_COLOR overrides FORCE_COLOR', async () => {
    const args = ['show', 'showcase', '--to', '20'];
    const colored = (await shop.cli(args, { env: { FORCE_COLOR: '1' } })).stdout;
    expect(colored).toContain('\u001b[');
    const plain = (await shop.cli(args, { env: { FORCE_COLOR: '1', NO_COLOR: '1' } })).stdout;
    expect(plain).toBe((await shop.cli(args)).stdout);
    expect(colored.replaceAll(/\u001b\[\d+m/g, '')).toBe(plain);
  });

  it('exits quietly when the pipe closes', () => {
    const { code, stdout, stderr } = shop.shell('$SPLITBRAIN show default-faults | head -3');
    expect([code, stdout.trimEnd().split('\n').length, stderr]).toEqual([0, 3, '']);
  });
});
