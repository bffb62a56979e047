import { KeyValueMachine } from '../../../../src/protocols/consensus/key-value/index.ts';
import { describe, expect, it } from 'vitest';
import type { Entry } from '../../../../src/protocols/consensus/raft/entry.ts';

let index = 0;
function entry(f: string, value: unknown = null, session = 0, sequence = 0, timeUs = 0): Entry {
  index += 1;
  const command = { session, sequence, f, key: 'x', value };
  return { index, term: 1, prevTerm: 1, command, membership: null, timeUs };
}

function openSession(machine: KeyValueMachine, timeUs = 0): number {
  return machine.apply(entry('register', null, 0, 0, timeUs)).value as number;
}

describe('the key-value state machine', () => {
  it('starts empty, and writes, reads and deletes a key', () => {
    const machine = new KeyValueMachine(0);
    expect(machine.apply(entry('read')).value).toBeNull();
    machine.apply(entry('write', 4));
    expect(machine.apply(entry('read')).value).toBe(4);
    machine.apply(entry('delete'));
    expect(machine.read('x')).toBeNull();
  });

  it('supports compare-and-set, including on a missing key', () => {
    const machine = new KeyValueMachine(0);
    expect(machine.apply(entry('cas', [null, 1])).status).toBe('ok');
    expect(machine.apply(entry('cas', [2, 3])).status).toBe('compare');
    expect(machine.apply(entry('cas', [1, 2])).status).toBe('ok');
    expect(machine.read('x')).toBe(2);
  });

  it('appends to a string, and to the text of any other value', () => {
    const machine = new KeyValueMachine(0);
    machine.apply(entry('append', 'a'));
    machine.apply(entry('append', 'b'));
    expect(machine.read('x')).toBe('ab');
    machine.apply(entry('write', 7));
    machine.apply(entry('append', 'c'));
    expect(machine.read('x')).toBe('7c');
  });

  it('throws on an unknown operation', () => {
    expect(() => new KeyValueMachine(0).apply(entry('increment'))).toThrow(/increment/);
  });
});

describe('sessions (dissertation §6.3)', () => {
  it('applies a retried command once and returns the cached result', () => {
    const machine = new KeyValueMachine(0);
    const session = openSession(machine);
    expect(machine.apply(entry('cas', [null, 1], session, 1)).status).toBe('ok');
    expect(machine.apply(entry('cas', [null, 1], session, 1)).status).toBe('ok');
    expect(machine.apply(entry('write', 5, session, 2)).status).toBe('ok');
    expect(machine.apply(entry('cas', [null, 1], session, 1)).status).toBe('sessionExpired');
    expect(machine.read('x')).toBe(5);
  });

  it('rejects a command from an unknown session', () => {
    const machine = new KeyValueMachine(0);
    expect(machine.apply(entry('write', 5, 99, 1)).status).toBe('sessionExpired');
    expect(machine.read('x')).toBeNull();
  });

  it('expires an idle session by log time and keeps an active one', () => {
    const machine = new KeyValueMachine(100);
    const idle = openSession(machine, 0);
    const busy = openSession(machine, 0);
    machine.apply(entry('write', 1, busy, 1, 90));
    machine.apply(entry('write', 2, busy, 2, 180));
    expect(machine.sessionCount).toBe(1);
    expect(machine.apply(entry('write', 3, idle, 1, 181)).status).toBe('sessionExpired');
  });

  it('never moves its clock backward when a new leader has an earlier clock', () => {
    const machine = new KeyValueMachine(100);
    const session = openSession(machine, 1_000);
    expect(machine.apply(entry('write', 1, session, 1, 0)).status).toBe('ok');
    expect(machine.sessionCount).toBe(1);
  });

  it('restores values, sessions, clock and hash from a snapshot', () => {
    const machine = new KeyValueMachine(100);
    const session = openSession(machine, 50);
    machine.apply(entry('write', { a: [1] }, session, 1, 60));
    const copy = new KeyValueMachine(100);
    copy.restore(machine.save());
    expect(copy.stateHash).toBe(machine.stateHash);
    expect(copy.save()).toEqual(machine.save());
    const next = entry('write', 'later', session, 1, 70);
    expect(copy.apply(next)).toEqual(machine.apply(next));
  });

  it('hashes the state independently of how it was reached', () => {
    const one = new KeyValueMachine(0);
    const other = new KeyValueMachine(0);
    one.apply(entry('write', 1));
    one.apply(entry('write', 2));
    other.apply(entry('write', 2));
    expect(one.stateHash).toBe(other.stateHash);
    other.apply(entry('write', 3));
    expect(one.stateHash).not.toBe(other.stateHash);
  });
});
