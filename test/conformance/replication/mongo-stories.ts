import { dieUnheard, type Story, unheard, writeEverywhere } from './story.ts';

export const MONGO_STORIES: readonly Story[] = [
  unheard('mongodb-w1', { write: 'done', 'others read': 'new' }),
  unheard('mongodb-majority', { write: 'waits', 'others read': 'old' }),
  ...['mongodb-w1', 'mongodb-majority'].map((system): Story => ({
    title: 'a write that no replica has when the primary dies is lost, also on the old primary',
    system,
    tell: async (copies) => {
      const { write, next } = await dieUnheard(copies);
      const after = await copies.read(next);
      await copies.restart('a');
      await copies.follows('a');
      await copies.shows('a', 'old');
      return { write, 'read after the failover': after };
    },
    facts: {
      write: system === 'mongodb-majority' ? 'waits' : 'done',
      'read after the failover': 'old',
    },
  })),
  {
    title: 'a write that one of two replicas has survives the loss of the primary',
    system: 'mongodb-majority',
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      await copies.holdUp('b');
      const write = await copies.write('a', 'new');
      await copies.kill('a');
      await copies.letGo('b');
      const next = await copies.successor();
      await copies.shows(next, 'new');
      return { write, 'read after the failover': await copies.read(next) };
    },
    facts: { write: 'done', 'read after the failover': 'new' },
  },
];
