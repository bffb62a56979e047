const { setTimeout: pause } = require('node:timers/promises');
const { connect } = require('./redis-client.cjs');

/** Increments a counter every 100 ms, and reconnects after an error. */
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
