import { connect, LEASE_MS, serve } from './locks.js';

const REPLICAS = 2;

// WAIT only covers the writes of its own connection, so it must not be resent on a new one.
const redis = connect({ autoResendUnfulfilledCommands: false });

// The fix: the lock counts only when every replica has it, so whichever one is promoted has it too.
// The price is that no lock is granted while a member is down. The fix does not cover a holder that
// outlives its lease (that takes a fencing token), or a primary that restarts without its data.
serve(async (key) => {
  const [reply, copies] = await Promise.all([
    redis.set(key, 'held', 'PX', LEASE_MS, 'NX'),
    redis.wait(REPLICAS, 200),
  ]);
  if (reply === 'OK' && copies < REPLICAS) throw new Error('the lock is not on every replica');
  return reply === 'OK';
});
