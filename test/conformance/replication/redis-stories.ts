import { dieUnheard, REPLICAS, type Story, writeEverywhere } from './story.ts';

export const REDIS_STORIES: readonly Story[] = [
  {
    title: 'a write that no replica has when the primary dies is lost',
    system: 'redis',
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      for (const copy of REPLICAS) await copies.holdUp(copy);
      const write = await copies.write('a', 'new');
      const facts = {
        write,
        'read from the primary': await copies.read('a'),
        'read from a replica': await copies.read('b'),
      };
      await copies.kill('a');
      for (const copy of REPLICAS) await copies.letGo(copy);
      const next = await copies.successor();
      return { ...facts, 'read after the failover': await copies.read(next) };
    },
    facts: {
      write: 'done',
      'read from the primary': 'new',
      'read from a replica': 'old',
      'read after the failover': 'old',
    },
  },
  {
    title: 'a restarted primary accepts writes until it is demoted, and then discards them',
    system: 'redis',
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      for (const copy of REPLICAS) await copies.holdUp(copy);
      await copies.write('a', 'new');
      await copies.kill('a');
      for (const copy of REPLICAS) await copies.letGo(copy);
      const next = await copies.successor();
      await copies.restart('a');
      const facts = {
        'read from it': await copies.read('a'),
        write: await copies.write('a', 'newer'),
      };
      await copies.follows('a');
      return {
        ...facts,
        'read from it later': await copies.read('a'),
        'read from the new primary': await copies.read(next),
      };
    },
    facts: {
      'read from it': 'new',
      write: 'done',
      'read from it later': 'old',
      'read from the new primary': 'old',
    },
  },
  {
    title: 'a paused primary still acts as primary after the failover',
    system: 'redis',
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      await copies.pause('a');
      const next = await copies.successor();
      await copies.write(next, 'new');
      await copies.resume('a');
      const facts = {
        'read from it': await copies.read('a'),
        write: await copies.write('a', 'other'),
      };
      await copies.follows('a');
      return { ...facts, 'read from it later': await copies.read('a') };
    },
    facts: { 'read from it': 'old', write: 'done', 'read from it later': 'new' },
  },
  {
    title: 'the replica that lags behind is not promoted',
    system: 'redis',
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      await copies.holdUp('b');
      await copies.write('a', 'new');
      await copies.shows('c', 'new');
      const behind = await copies.read('b');
      await copies.kill('a');
      await copies.letGo('b');
      const next = await copies.successor();
      await copies.shows('b', 'new');
      return { 'b had': behind, 'takes over': next, 'read from it': await copies.read(next) };
    },
    facts: { 'b had': 'old', 'takes over': 'c', 'read from it': 'new' },
  },
  {
    title: 'a write that was sent to a paused replica survives the loss of the primary',
    system: 'redis',
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      for (const copy of REPLICAS) await copies.pause(copy);
      const write = await copies.write('a', 'new');
      await copies.kill('a');
      for (const copy of REPLICAS) await copies.resume(copy);
      const next = await copies.successor();
      return { write, 'read after the failover': await copies.read(next) };
    },
    facts: { write: 'done', 'read after the failover': 'new' },
  },
  {
    title: 'min-replicas-to-write rejects writes while the replicas are unreachable',
    system: 'redis-min-replicas',
    tell: async (copies) => {
      const before = await writeEverywhere(copies, 'old');
      for (const copy of REPLICAS) await copies.pause(copy);
      await copies.tells('a', 'refused');
      const facts = {
        before,
        'while they are away': await copies.write('a', 'new'),
        'read from the primary': await copies.read('a'),
      };
      await copies.resume('b');
      await copies.tells('a', 'done');
      return { ...facts, 'when one is back': await copies.write('a', 'newer') };
    },
    facts: {
      before: 'done',
      'while they are away': 'refused',
      'read from the primary': 'old',
      'when one is back': 'done',
    },
  },
  {
    title: 'min-replicas-to-write does not protect writes that live replicas have not applied',
    system: 'redis-min-replicas',
    tell: async (copies) => {
      const { write, next } = await dieUnheard(copies);
      return { write, 'read after the failover': await copies.read(next) };
    },
    facts: { write: 'done', 'read after the failover': 'old' },
  },
  {
    title: 'a write stays applied when WAIT reports too few replicas',
    system: 'redis-wait',
    isSoonOver: true,
    tell: async (copies) => {
      const before = await writeEverywhere(copies, 'old');
      for (const copy of REPLICAS) await copies.holdUp(copy);
      const write = await copies.write('a', 'new');
      const facts = { before, write, 'read from the primary': await copies.read('a') };
      for (const copy of REPLICAS) await copies.letGo(copy);
      await copies.shows('b', 'new');
      return { ...facts, 'read from a replica later': await copies.read('b') };
    },
    facts: {
      before: 'done',
      write: 'too few copies',
      'read from the primary': 'new',
      'read from a replica later': 'new',
    },
  },
  {
    title: 'a primary that restarts empty before a failover also empties its replicas',
    system: 'redis',
    config: { flush: 'never' },
    isSoonOver: true,
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      await copies.loseData('a');
      const facts = { 'read from the primary': await copies.read('a') };
      await copies.shows('b', 'none');
      return { ...facts, 'read from a replica later': await copies.read('b') };
    },
    facts: { 'read from the primary': 'none', 'read from a replica later': 'none' },
  },
];
