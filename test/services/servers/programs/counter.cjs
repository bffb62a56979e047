const { setTimeout: pause } = require('node:timers/promises');
const { connect } = require('./redis-client.cjs');

/** Counts every 100 ms, and connects anew when it must. */
async function main() {
  let client = connect('cache');
  for (;;) {
    try {
      console.log(await client.send('INCR', 'count'));
    } catch (error) {
      console.log('fails', error.code);
      client = connect('cache');
    }
    await pause(100);
  }
}

main();
