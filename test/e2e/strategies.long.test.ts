import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';

import { matchMessage } from '../message.ts';
import { Workshop } from './cli.ts';

const EXPLORED = z.looseObject({
  end: z.string(),
  covered: z.boolean(),
  states: z.number(),
  transitions: z.number(),
  depth: z.number(),
  frontier: z.number(),
  stepsPerSecond: z.number(),
  violations: z.array(z.looseObject({ property: z.string(), steps: z.number(), file: z.string() })),
});

const BUGGY = `
name: buggy
title: voters that do not compare logs
protocol: raft
bug: no-up-to-date-check
topology: { servers: 3, clients: 3 }
duration: 1s
liveness: none
workload: { mix: { read: 3, write: 2 }, keys: 1, think: [1ms, 8ms] }
nemesis: { profile: default, gap: [100ms, 200ms], for: [150ms, 300ms] }
`;

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
  shop.write('buggy.yaml', BUGGY);
});
afterAll(() => {
  shop.remove();
});

const explore = (...args: readonly string[]) =>
  shop.cli(['explore', 'default-faults', '--servers', '3', ...args]);

describe('splitbrain explore', () => {
  it('writes a violation as a scenario that run and replay repeat', async () => {
    const { code, stdout } = await explore('--bug', 'double-vote', '--json');
    expect(code).toBe(1);
    const { end, violations } = EXPLORED.parse(JSON.parse(stdout));
    expect(end).toBe('violated');
    expect(violations.map(({ property, steps }) => [property, steps])).toEqual([
      ['one-vote-a-term', 3],
    ]);
    const { file } = violations[0]!;
    for (const command of ['run', 'replay']) {
      const again = await shop.cli([command, file]);
      expect(again.code).toBe(1);
      expect(again.stdout).toContain('› one-vote-a-term');
    }
  });

  it('says that the search finished, and exits with 0', async () => {
    const { code, stdout } = await explore('--bounds', 'timeouts=1,requests=0');
    expect(code).toBe(0);
    expect(stdout).toEqual(matchMessage('finished'));
    const json = await explore('--bounds', 'timeouts=1,requests=0', '--order', 'dfs', '--json');
    const explored = EXPLORED.parse(JSON.parse(json.stdout));
    expect(explored).toMatchObject({ end: 'covered', covered: true, frontier: 0, violations: [] });
    expect(stdout).toContain(`${explored.states} distinct states`);
  });

  it('is inconclusive when the state limit is reached', async () => {
    const { code, stdout } = await explore('--states', '30', '--json');
    expect(code).toBe(2);
    expect(EXPLORED.parse(JSON.parse(stdout))).toMatchObject({ end: 'states', covered: false });
  });

  it('reports its coverage when interrupted', () => {
    const after = (seconds: number) =>
      shop.shell(
        `timeout -s INT ${seconds} $SPLITBRAIN explore default-faults --servers 3 --bounds timeouts=6,requests=3 --json; echo "code $?" >&2`,
      );
    // A slow machine may not have started yet, so the time is doubled until it has.
    let { code, stdout } = after(2);
    for (let seconds = 4; seconds < 60 && !/"states": [1-9]/.test(stdout); seconds *= 2)
      ({ code, stdout } = after(seconds));
    const result = EXPLORED.parse(JSON.parse(stdout));
    expect(result).toMatchObject({ end: 'interrupted', covered: false });
    expect(result.states).toBeGreaterThan(0);
    expect(code).toBe(0);
  });

  it.each([
    [['--bounds', 'timeout=1'], matchMessage('"timeout"')],
    [['--bug', 'lazy'], matchMessage('raft', '"lazy"')],
  ])('rejects %o', async (args, message) => {
    const { code, stderr } = await explore(...args);
    expect(code).toBe(64);
    expect(stderr).toEqual(message);
  });
});

describe('splitbrain --strategy', () => {
  it.each([
    ['fuzz', 'buggy.yaml', 'pct'],
    ['replay', 'buggy.yaml', 'guided'],
    ['mutants', 'raft', 'pct'],
  ])('says for %s %s what replaces %s', async (command, target, strategy) => {
    const { code, stderr } = await shop.cli([command, target, '--strategy', strategy]);
    expect(code).toBe(64);
    expect(stderr).toEqual(matchMessage(`--strategy ${strategy}`, 'removed'));
  });

  it('suggests explore for the exhaustive strategy', async () => {
    const { code, stderr } = await shop.cli(['fuzz', 'buggy.yaml', '--strategy', 'exhaustive']);
    expect(code).toBe(64);
    expect(stderr).toContain('splitbrain explore');
  });
});
