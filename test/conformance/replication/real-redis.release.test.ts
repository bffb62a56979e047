import { hasRedis, RealRedisCluster } from './real-redis-cluster.ts';
import { REDIS_CASES } from './redis-cases.ts';
import { testOnRealServers } from './test-on-real-servers.ts';

testOnRealServers(REDIS_CASES, {
  areInstalled: hasRedis,
  missing:
    'redis-server does not run: install it (Debian: apt-get install redis-server), or name it in REDIS_SERVER',
  createCluster: (story) => new RealRedisCluster(story),
});
