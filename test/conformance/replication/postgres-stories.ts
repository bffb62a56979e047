import { dieUnheard, REPLICAS, type Story, unheard, writeEverywhere } from './story.ts';

/** A case in which the standbys receive a commit but delay applying it for an hour. */
function unapplied(system: string, write: string): Story {
  return {
    title: 'a commit that the standbys have received but not applied',
    system,
    config: { applyDelay: '3600s' },
    isSoonOver: true,
    tell: async (copies) => ({
      write: await copies.write('a', 'new'),
      'read from a standby': await copies.read('b'),
    }),
    facts: { write, 'read from a standby': 'none' },
  };
}

const NOT_WAITING = { write: 'done', 'others read': 'new' };
const WAITING = { write: 'waits', 'others read': 'old' };

export const POSTGRES_STORIES: readonly Story[] = [
  unheard('postgres-async', NOT_WAITING),
  unheard('postgres-remote-write', WAITING),
  unheard('postgres-on', WAITING),
  unheard('postgres-remote-apply', WAITING),
  unapplied('postgres-remote-write', 'done'),
  unapplied('postgres-on', 'done'),
  unapplied('postgres-remote-apply', 'waits'),
  {
    title: 'a standby read right after the commit sees it',
    system: 'postgres-remote-apply',
    tell: async (copies) => {
      await copies.holdUp('c');
      const write = await copies.write('a', 'new');
      return { write, 'read from the standby': await copies.read('b') };
    },
    facts: { write: 'done', 'read from the standby': 'new' },
  },
  ...['postgres-async', 'postgres-on'].map((system): Story => ({
    title: 'the most advanced standby is promoted after the primary dies',
    system,
    tell: async (copies) => {
      const { write, next } = await dieUnheard(copies);
      return { write, 'read after the failover': await copies.read(next) };
    },
    facts: {
      write: system === 'postgres-on' ? 'waits' : 'done',
      'read after the failover': 'old',
    },
  })),
  {
    title: 'one of two standbys has the commit when the primary dies',
    system: 'postgres-on',
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      await copies.holdUp('b');
      const write = await copies.write('a', 'new');
      await copies.kill('a');
      await copies.letGo('b');
      const next = await copies.successor();
      return { write, 'takes over': next, 'read after the failover': await copies.read(next) };
    },
    facts: { write: 'done', 'takes over': 'c', 'read after the failover': 'new' },
  },
  ...['postgres-off', 'postgres-async'].map((system): Story => ({
    title: 'the primary dies right after the commit and restarts',
    system,
    config: { failover: 'none' },
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      await copies.beIdle('a');
      const write = await copies.write('a', 'new');
      const before = await copies.read('a');
      await copies.kill('a');
      await copies.restart('a');
      return {
        write,
        'others read': before,
        'others read after the restart': await copies.read('a'),
      };
    },
    facts: {
      write: 'done',
      'others read': 'new',
      'others read after the restart': system === 'postgres-off' ? 'old' : 'new',
    },
  })),
  {
    title: 'the primary dies while a commit is waiting and restarts',
    system: 'postgres-on',
    config: { failover: 'none' },
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      for (const copy of REPLICAS) await copies.holdUp(copy);
      const write = await copies.write('a', 'new');
      const before = await copies.read('a');
      await copies.kill('a');
      await copies.restart('a');
      return {
        write,
        'others read': before,
        'others read after the restart': await copies.read('a'),
      };
    },
    facts: { write: 'waits', 'others read': 'old', 'others read after the restart': 'new' },
  },
];
