// Exercises the common operations of node-zookeeper-client against an ensemble.
const { promisify } = require('node:util');
const zookeeper = require('node-zookeeper-client');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const say = (...words) => console.log(words.join(' '));
const { EPHEMERAL, EPHEMERAL_SEQUENTIAL } = zookeeper.CreateMode;

function opened(servers) {
  const client = zookeeper.createClient(servers, { sessionTimeout: 6_000, spinDelay: 100 });
  const ask =
    (name) =>
    (...args) =>
      promisify(client[name].bind(client))(...args).catch((error) => error.getName());
  client.connect();
  return {
    client,
    ...Object.fromEntries(
      ['create', 'exists', 'getChildren', 'setData', 'remove', 'mkdirp', 'getACL', 'setACL'].map(
        (name) => [name, ask(name)],
      ),
    ),
    getData: (path, watcher) =>
      new Promise((resolve) => {
        client.getData(path, watcher, (error, data, stat) =>
          resolve(
            error ? error.getName() : `${data} version ${stat.version} of ${stat.dataLength}`,
          ),
        );
      }),
  };
}

async function main() {
  await wait(2_000);
  const servers = process.env.ZOOKEEPER.split(',');
  const one = opened(servers[0]);
  const other = opened(servers.at(-1));
  await one.mkdirp('/shop/orders');
  say('created', await one.create('/shop/a', Buffer.from('é1')));
  say('again', await one.create('/shop/a'));
  say('read', await one.getData('/shop/a', ({ name, path }) => say('told', name, path)));
  const { version } = await other.setData('/shop/a', Buffer.from('2'), 0);
  say('set', version, await other.setData('/shop/a', Buffer.from('3'), 7));

  const turns = [];
  for (const { create } of [one, other])
    turns.push(await create('/shop/orders/turn-', null, EPHEMERAL_SEQUENTIAL));
  say('turns', ...turns);
  await one.exists('/shop/gone', ({ name, path }) => say('told', name, path));
  say('ephemeral', await other.create('/shop/gone', Buffer.from('x'), EPHEMERAL));
  say('not empty', await one.remove('/shop', -1));

  const commit = (transaction) =>
    new Promise((resolve) => {
      transaction.commit((error, results) =>
        resolve(`${error?.getName()} ${results.map(({ path, err }) => path ?? err).join()}`),
      );
    });
  const { client } = one;
  say('multi', await commit(client.transaction().create('/shop/m').setData('/shop/a', null, -1)));
  say('none', await commit(client.transaction().create('/shop/n').check('/shop/a', 9)));
  say('no n', await one.exists('/shop/n'));
  say('rights', await one.setACL('/shop', zookeeper.ACL.READ_ACL_UNSAFE, -1));

  await one.getChildren('/shop/orders', ({ name, path }) => say('told', name, path));
  other.client.close();
  await wait(500);
  say('left', await one.getChildren('/shop/orders'));
  client.close();
}
main();
