import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';

let shop: Workshop;

const BASE = `name: mine
title: four servers
protocol: raft
topology: { servers: 4, clients: 2 }
duration: 1s
workload: { mix: { write: 1, read: 1 } }
`;

beforeAll(() => {
  shop = new Workshop();
});
afterAll(() => {
  shop.remove();
});

describe('white-box and black-box verdicts of one run', () => {
  it('a history that contradicts the invariants fails the run as a checker bug', async () => {
    shop.write('mine.yaml', `${BASE}bug: history-tells-otherwise\n`);
    const { code, stdout } = await shop.cli(['run', 'mine.yaml']);
    expect(code).toBe(1);
    expect(stdout).toMatch(/checkers-agree/);
    expect(stdout).toEqual(matchMessage('checker bug'));
  });

  it('a correct run reports that both agree', async () => {
    shop.write('mine.yaml', BASE);
    const { code, stdout } = await shop.cli(['run', 'mine.yaml', '--json']);
    expect(code).toBe(0);
    const { properties } = (
      JSON.parse(stdout) as { runs: { properties: { name: string; verdict: string }[] }[] }
    ).runs[0]!;
    expect(properties).toContainEqual(
      expect.objectContaining({ name: 'checkers-agree', verdict: 'holds' }),
    );
  });
});

describe('invalid Raft configurations', () => {
  it.each([
    ['config: { quorum: 2 }', matchMessage('config.quorum'), matchMessage('quorum: majority')],
    ['config: { quorum: 4 }', matchMessage('majority'), matchMessage('quorum: majority')],
    ['config: { heartbeat: 200ms }', matchMessage(200), matchMessage('50ms')],
    [
      'config: { reads: lease, stickyLeader: true }',
      matchMessage('checkQuorum'),
      matchMessage('checkQuorum: true'),
    ],
    ['config: { voters: 0 }', matchMessage('voters', 0), matchMessage('fix:')],
    ['bug: amnesia', matchMessage('"amnesia"'), matchMessage('double-vote')],
    [
      'bug: [no-up-to-date-check, length-before-term]',
      matchMessage('isUpToDate'),
      matchMessage('fix:'),
    ],
    ['bug: [double-vote, double-vote]', matchMessage('bug:'), matchMessage('fix:')],
  ])('%s is rejected with the reason and the fix', async (line, reason, fix) => {
    shop.write('mine.yaml', `${BASE}${line}\n`);
    const { code, stdout, stderr } = await shop.cli(['run', 'mine.yaml']);
    expect(code).toBe(64);
    expect(`${stdout}${stderr}`).toEqual(reason);
    expect(`${stdout}${stderr}`).toEqual(fix);
    expect(`${stdout}${stderr}`).toMatch(/mine\.yaml:7:/);
  });

  it('two bugs that override different rules run together', async () => {
    shop.write('mine.yaml', `${BASE}bug: [local-leader-read, apply-on-append]\n`);
    expect((await shop.cli(['run', 'mine.yaml'])).code).toBe(1);
  });
});
