import { hasRedis, RealRedisCopies } from './real-redis-copies.ts';
import { REDIS_STORIES } from './redis-stories.ts';
import { tellOnRealServers } from './tell-real.ts';

tellOnRealServers(REDIS_STORIES, {
  areInstalled: hasRedis,
  missing:
    'redis-server does not run: install it (Debian: apt-get install redis-server), or name it in REDIS_SERVER',
  serversOf: (story) => new RealRedisCopies(story),
});
