import { describe, expect, it } from 'vitest';
import { ConfigError } from '../../../../src/protocols/kit/protocol.ts';
import { raft } from '../../../../src/protocols/consensus/raft/index.ts';
import { matchMessage } from '../../../message.ts';

function getConfigError(input: Readonly<Record<string, unknown>>, servers = 5): ConfigError {
  try {
    raft.parseConfig(input, servers);
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
  throw new Error('the configuration was accepted');
}

describe('the Raft configuration', () => {
  it('has a default for every key', () => {
    expect(raft.parseConfig({}, 5)).toMatchObject({
      electionTimeoutMinUs: 150_000,
      electionTimeoutMaxUs: 300_000,
      heartbeatUs: 50_000,
      reads: 'readIndex',
      voters: 5,
      learners: 0,
      sessions: true,
    });
  });

  it('expands a single election timeout to the range [t, 2t)', () => {
    expect(raft.parseConfig({ electionTimeout: '1s' }, 3)).toMatchObject({
      electionTimeoutMinUs: 1_000_000,
      electionTimeoutMaxUs: 2_000_000,
    });
  });

  it('makes every server that is not a learner a voter', () => {
    expect(raft.parseConfig({ learners: 2 }, 5)).toMatchObject({ voters: 3, learners: 2 });
  });

  it.each([
    { input: { hartbeat: '50ms' }, key: 'hartbeat', fix: 'did you mean "heartbeat"?' },
    { input: { zzz: 1 }, key: 'zzz', fix: 'known keys: electionTimeout' },
    { input: { heartbeat: 50 }, key: 'heartbeat', fix: '500us, 150ms, 2s or 1m' },
    { input: { heartbeat: '-5ms' }, key: 'heartbeat', fix: '500us, 150ms, 2s or 1m' },
    { input: { heartbeat: '150ms' }, key: 'heartbeat', fix: 'for example 50ms' },
    { input: { heartbeat: '0ms' }, key: 'heartbeat', fix: 'for example 50ms' },
    {
      input: { electionTimeout: ['150ms', '150ms'] },
      key: 'electionTimeout',
      fix: '[150ms, 300ms]',
    },
    { input: { electionTimeout: ['150ms'] }, key: 'electionTimeout', fix: '[150ms, 300ms]' },
    { input: { electionTimeout: '0ms' }, key: 'electionTimeout', fix: '[150ms, 300ms]' },
    { input: { reads: 'fast' }, key: 'reads', fix: 'readIndex, lease, log' },
    { input: { reads: 'lease', stickyLeader: true }, key: 'reads', fix: 'checkQuorum: true' },
    { input: { reads: 'lease', checkQuorum: true }, key: 'reads', fix: 'stickyLeader: true' },
    { input: { followerReads: true, reads: 'log' }, key: 'followerReads', fix: 'reads: readIndex' },
    { input: { voters: 0 }, key: 'voters', fix: 'an integer' },
    { input: { voters: 4, learners: 2 }, key: 'voters', fix: 'add servers' },
    { input: { learners: 5 }, key: 'learners', fix: 'add servers' },
    { input: { preVote: 'yes' }, key: 'preVote', fix: 'true or false' },
    { input: { entriesPerAppend: 0.5 }, key: 'entriesPerAppend', fix: 'an integer' },
    {
      input: { sessions: false, sessionExpiry: '1s' },
      key: 'sessionExpiry',
      fix: 'sessions: true',
    },
    { input: { attemptTimeout: '5s' }, key: 'attemptTimeout', fix: 'operationTimeout' },
    { input: { clockDriftPpm: 1_000_000 }, key: 'clockDriftPpm', fix: '1000' },
  ])('rejects $input and names the key $key', ({ input, key, fix }) => {
    const error = getConfigError(input);
    expect(error.key).toBe(key);
    expect(error.fix).toContain(fix);
    expect(error).toEqual(matchMessage());
  });

  it('accepts every documented key, and each has a distinct description', () => {
    const described = Object.keys(raft.configKeys);
    expect(described).toEqual(expect.arrayContaining(['electionTimeout', 'heartbeat', 'voters']));
    // No key accepts this value, so the message shows whether the key itself is known.
    const errorMessage = (key: string): string => getConfigError({ [key]: () => 0 }).message;
    const unknown = errorMessage('noSuchKey');
    for (const key of described)
      expect(errorMessage(key)).not.toBe(unknown.replace('noSuchKey', key));
    const descriptions = Object.values(raft.configKeys);
    expect(descriptions).not.toContain('');
    expect(new Set(descriptions).size).toBe(described.length);
  });
});

describe('the Raft protocol definition', () => {
  it('has unique bug, invariant and message names', () => {
    for (const names of [
      raft.bugs.map((bug) => bug.id),
      raft.invariants.map((invariant) => invariant.name),
      raft.messageTypes,
    ])
      expect(new Set(names).size).toBe(names.length);
  });

  it('lists only existing properties in caughtBy', () => {
    const known = new Set([
      ...raft.invariants.map((invariant) => invariant.name),
      'checkers-agree',
      'liveness',
      'linearizable',
      'state-bounded',
    ]);
    for (const bug of raft.bugs)
      for (const property of bug.caughtBy) expect(known, bug.id).toContain(property);
  });

  it('rejects an unknown bug name', () => {
    expect(() =>
      raft.createServer({
        env: undefined as never,
        config: raft.parseConfig({}, 1),
        servers: [0],
        monitor: null,
        bug: 'figure-9',
      }),
    ).toThrow(matchMessage('"figure-9"', 'double-vote'));
  });
});
