const { setTimeout: pause } = require('node:timers/promises');
const { connect } = require('./redis-client.cjs');

/** Sets a key whose absolute deadline comes from the service's clock. */
async function main() {
  const { send } = connect('cache');
  await send('SET', 'key', 'value', 'PXAT', Date.now() + 1_000);
  await pause(900);
  console.log((await send('GET', 'key')) === 'value' ? 'there' : 'gone');
  await pause(200);
  console.log((await send('GET', 'key')) === 'value' ? 'there' : 'gone');
}

main();
