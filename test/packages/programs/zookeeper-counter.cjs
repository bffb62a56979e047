// Increments a shared counter exactly 30 times, and then prints the live members.
const { hostname } = require('node:os');
const { promisify } = require('node:util');
const zookeeper = require('node-zookeeper-client');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const me = hostname();
const client = zookeeper.createClient(process.env.ZOOKEEPER, {
  sessionTimeout: 8_000,
  spinDelay: 200,
});
client.on('expired', () => console.log('expired'));

/** Retries on connection loss. Any other error is returned by name. */
async function ask(name, ...args) {
  for (;;) {
    try {
      return await promisify(client[name].bind(client))(...args);
    } catch (error) {
      if (error.getName() !== 'CONNECTION_LOSS') return error.getName();
      await wait(100);
    }
  }
}

const read = (path) =>
  new Promise((resolve) => {
    client.getData(path, (error, data, stat) => resolve(error ? null : { data, stat }));
  });

const commit = (transaction) =>
  new Promise((resolve) => {
    transaction.commit((error) => resolve(error ? error.getName() : 'ok'));
  });

async function count(step) {
  for (;;) {
    const counted = await read('/count');
    const next = Buffer.from(String(Number(counted?.data) + 1));
    const outcome =
      counted === null
        ? 'CONNECTION_LOSS'
        : await commit(
            client
              .transaction()
              .create(`/done/${me}-${step}`)
              .setData('/count', next, counted.stat.version),
          );
    if (outcome === 'ok' || outcome === 'NODE_EXISTS') return;
    await wait(50);
  }
}

async function lookAround() {
  const here = await ask('getChildren', '/here', () => void lookAround());
  console.log(`here ${here.sort().join()}`);
}

async function main() {
  client.connect();
  for (const path of ['/done', '/here']) await ask('create', path);
  await ask('create', '/count', Buffer.from('0'));
  await ask('create', `/here/${me}`, null, zookeeper.CreateMode.EPHEMERAL);
  for (let step = 0; step < 30; step += 1) {
    await count(step);
    await wait(800);
  }
  await wait(5_000);
  const { data } = await read('/count');
  const done = await ask('getChildren', '/done');
  console.log(`counted ${data} of ${done.length}`);
  await lookAround();
}
main();
