// Exercises the common operations of etcd3 against a cluster.
const { Etcd3 } = require('etcd3');

const client = new Etcd3({ hosts: process.env.ETCD.split(',') });
const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const say = (...words) => console.log(words.join(' '));

async function main() {
  await wait(2_000);
  await client.put('a').value('1');
  await client.put('b').value('2');
  say('keys', JSON.stringify(await client.getAll().strings()), await client.get('none').string());

  const watcher = await client.watch().prefix('w/').create();
  watcher.on('put', ({ key, value }) => say('put', key, value));
  watcher.on('delete', ({ key }) => say('delete', key));
  const isOne = client.if('a', 'Value', '==', '1');
  const { succeeded } = await isOne
    .then(client.put('w/1').value('x'))
    .else(client.get('a'))
    .commit();
  const late = client.if('a', 'Version', '>', 5).then(client.put('w/2').value('y'));
  say('compared', succeeded, (await late.commit()).succeeded);
  await client.delete().key('w/1');

  const lease = client.lease(2);
  await lease.put('w/leased').value('z');
  await wait(5_000);
  say('kept alive', await client.get('w/leased').string());
  lease.release();
  await wait(4_000);
  say('ended', await client.get('w/leased').string());

  const lock = await client.lock('door').acquire();
  const second = () => client.lock('door').acquire();
  say('locked', await second().catch(({ name, constructor }) => constructor.name ?? name));
  await lock.release();
  say('free', (await second()) !== undefined);

  const election = client.election('boss');
  const first = election.campaign('first');
  await first.wait();
  const next = election.campaign('next');
  await wait(100);
  say('leader', await election.leader());
  await first.resign();
  await next.wait();
  say('leader', await election.leader());

  await client.stm().transact(async (change) => {
    await change.put('a').value(String(Number(await change.get('a').string()) + 1));
  });
  say('in a transaction', await client.get('a').string());
  await client
    .user('x')
    .create('y')
    .catch(({ message }) => say(message));
  process.exit();
}
void main();
