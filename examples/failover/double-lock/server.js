import { connect, LEASE_MS, serve } from './locks.js';

const redis = connect();

// The bug: the primary replies before a replica has the lock, so a failover can lose it.
serve(async (key) => (await redis.set(key, 'held', 'PX', LEASE_MS, 'NX')) === 'OK');
