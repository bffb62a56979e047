import { expect, it } from 'vitest';

import { MARIADB_STORIES } from './mariadb-stories.ts';
import { MONGO_STORIES } from './mongo-stories.ts';
import { POSTGRES_STORIES } from './postgres-stories.ts';
import { REDIS_STORIES } from './redis-stories.ts';
import { SimulatedCopies } from './simulated-copies.ts';

for (const story of [...REDIS_STORIES, ...POSTGRES_STORIES, ...MARIADB_STORIES, ...MONGO_STORIES])
  it(`simulated ${story.system}: ${story.title}`, async () => {
    expect(await story.tell(new SimulatedCopies(story))).toEqual(story.facts);
  });
