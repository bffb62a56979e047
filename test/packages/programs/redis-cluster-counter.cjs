// Increments counters on a Redis Cluster for 5 s, and prints how many increments were lost.
const { setTimeout: sleep } = require('node:timers/promises');
const { Cluster } = require('ioredis');

const cluster = new Cluster([{ host: 'cache1' }, { host: 'cache2' }]).on('error', () => {});
const keys = ['a', 'b', 'c', '{a}2', '{b}2', '{c}2'];

(async () => {
  let [acknowledged, failed] = [0, 0];
  while (performance.now() < 5_000) {
    await sleep(40);
    const key = keys[(acknowledged + failed) % keys.length];
    await cluster.incr(key).then(
      () => (acknowledged += 1),
      () => (failed += 1),
    );
  }
  const counts = await Promise.all(keys.map((key) => cluster.get(key)));
  console.log(
    `lost ${acknowledged - counts.reduce((sum, count) => sum + Number(count), 0)}, failed ${failed}`,
  );
  const ranges = await cluster.cluster('SLOTS');
  console.log(`${ranges.length} ranges`);
})();
