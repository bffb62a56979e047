import { describe, expect, it } from 'vitest';

import { KeyValueMachine } from '../../../../src/protocols/consensus/key-value/index.ts';
import { Acceptor } from '../../../../src/protocols/consensus/multi-paxos/acceptor.ts';
import { Ballots } from '../../../../src/protocols/consensus/multi-paxos/ballots.ts';
import { Learner } from '../../../../src/protocols/consensus/multi-paxos/learner.ts';
import type { Value } from '../../../../src/protocols/consensus/multi-paxos/value.ts';

const write = (key: string, value: unknown): Value => ({
  command: { session: 0, sequence: 1, f: 'write', key, value },
  timeUs: 0,
  madeIn: 1,
});

describe('ballots', () => {
  it.each([1, 2, 3, 4, 5, 7])(
    'are unique per server and always increase, with %i servers',
    (servers) => {
      const generators = Array.from(
        { length: servers },
        (_, server) => new Ballots(server, servers),
      );
      for (let ballot = 0; ballot < 3 * servers; ballot += 1) {
        const next = generators.map((server) => server.above(ballot));
        expect(new Set(next).size).toBe(servers);
        for (const higher of next) {
          expect(higher).toBeGreaterThan(ballot);
          expect(higher).toBeLessThanOrEqual(ballot + servers);
        }
      }
    },
  );
});

describe('an acceptor', () => {
  it('promises a ballot once and accepts no lower ballot', () => {
    const acceptor = new Acceptor();
    acceptor.promise(7);
    expect(acceptor.mayPromise(7)).toBe(false);
    expect(acceptor.mayPromise(8)).toBe(true);
    expect(acceptor.mayAccept(6)).toBe(false);
    expect(acceptor.mayAccept(7)).toBe(true);
  });

  it('treats an acceptance as a promise', () => {
    const acceptor = new Acceptor();
    acceptor.accept({ slot: 1, ballot: 9, value: write('x', 1) });
    expect(acceptor.mayAccept(8)).toBe(false);
  });

  it('reports the latest proposal of each slot from the requested one onward', () => {
    const acceptor = new Acceptor();
    const [old, early, late] = [
      { slot: 4, ballot: 2, value: write('x', 1) },
      { slot: 2, ballot: 2, value: write('x', 2) },
      { slot: 4, ballot: 5, value: write('x', 3) },
    ];
    for (const proposal of [old, early, late]) acceptor.accept(proposal);
    expect(acceptor.acceptedFrom(3)).toEqual([late]);
    expect(acceptor.acceptedFrom(1)).toEqual([early, late]);
  });
});

describe('a learner', () => {
  it('executes slots in order and stops at a gap', () => {
    const learner = new Learner(new KeyValueMachine(0));
    const executed: number[] = [];
    const execute = (): void => {
      learner.execute((slot) => executed.push(slot));
    };
    learner.learn(1, write('x', 1));
    learner.learn(3, write('x', 3));
    execute();
    expect(executed).toEqual([1]);
    expect(learner.machine.read('x')).toBe(1);
    learner.learn(2, write('x', 2));
    execute();
    expect(executed).toEqual([1, 2, 3]);
    expect(learner.machine.read('x')).toBe(3);
  });
});
