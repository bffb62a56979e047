const { setTimeout: pause } = require('node:timers/promises');
const { connect } = require('./redis-client.cjs');

const RELEASE =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";
const servers = ['r1', 'r2', 'r3', 'r4', 'r5'].map(connect);
const everywhere = async (...words) => {
  const replies = await Promise.allSettled(servers.map(({ send }) => send(...words)));
  return replies.map(({ value }) => value);
};

/** Acquires the lock on a majority of five servers, three times. */
async function main() {
  const [name] = process.argv.slice(2);
  for (let hold = 1; hold <= 3; hold += 1) {
    const value = `${name}-${hold}`;
    for (;;) {
      const replies = await everywhere('SET', 'lock', value, 'NX', 'PX', 1_000);
      if (replies.filter((reply) => reply === '+OK').length >= 3) break;
      await everywhere('EVAL', RELEASE, 1, 'lock', value);
      await pause(10 + Math.floor(Math.random() * 50));
    }
    console.log('takes');
    await pause(30);
    console.log('gives back');
    await everywhere('EVAL', RELEASE, 1, 'lock', value);
  }
}

main();
