// The few operations that the services need, each in one call.
import { connectRedis } from '../services/lib/connections.js';

const SWAP = `if (redis.call('get', 'sold') or '0') ~= ARGV[1] then return 0 end
  return redis.call('incr', 'sold')`;

const redis = connectRedis();

export const store = {
  append: (list, text) => redis.rpush(list, text),
  update: (list, text) => redis.lset(list, -1, text),
  increment: (name) => redis.incr(name),
  readSold: async () => Number(await redis.get('sold')),
  sell: (seen) => redis.eval(SWAP, 1, 'sold', seen),
  cache: (key, text) => redis.set(key, text, 'EX', 600),
};
