import { REPLICAS, type Story, writeEverywhere } from './story.ts';

/** The timeout is in milliseconds, because it is passed to MariaDB as a number. */
const PATIENT = { acknowledgeWithin: '60000ms', failover: 'none' };

export const MARIADB_STORIES: readonly Story[] = [
  ...['mysql-semi-sync', 'mysql-semi-sync-after-commit'].map((system): Story => ({
    title: 'a commit that no replica receives survives a restart of the primary',
    system,
    config: PATIENT,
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
    facts: {
      write: 'waits',
      'others read': system === 'mysql-semi-sync' ? 'old' : 'new',
      'others read after the restart': 'new',
    },
  })),
  {
    title: 'a commit succeeds without any replica after its timeout',
    system: 'mysql-semi-sync',
    config: { acknowledgeWithin: '300ms', failover: 'none' },
    tell: async (copies) => {
      await writeEverywhere(copies, 'old');
      for (const copy of REPLICAS) await copies.holdUp(copy);
      const write = await copies.write('a', 'new');
      return {
        write,
        'others read': await copies.read('a'),
        'read from a replica': await copies.read('b'),
      };
    },
    facts: { write: 'done', 'others read': 'new', 'read from a replica': 'old' },
  },
];
