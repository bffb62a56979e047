// Needs etcd on the PATH.
import { setTimeout as sleep } from 'node:timers/promises';

import * as real from '../real-world.mjs';

await real.confirm(async (hasFault) => {
  const port = await real.findFreePort();
  const url = `http://${real.HOST}:${port}`;
  const peers = `http://${real.HOST}:${await real.findFreePort()}`;
  const args = [
    `--data-dir=${real.createFolder()}`,
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    `--listen-peer-urls=${peers}`,
    `--initial-advertise-peer-urls=${peers}`,
    `--initial-cluster=default=${peers}`,
  ];
  const etcd = await real.start('etcd', args, port);
  await sleep(3000);
  const replicas = [
    await real.startService({ ETCD_URL: url }),
    await real.startService({ ETCD_URL: url }),
  ];
  await sleep(3000);
  if (hasFault) {
    await etcd.kill();
    await sleep(30_000);
    await real.start('etcd', args, port);
  }
  await sleep(57_000);
  const counts = [];
  for (const replica of replicas) counts.push(Number((await real.call(replica, 'GET', '/')).body));
  return counts[0] + counts[1] === 1 ? null : `${counts.join(' and ')} campaigns are elected`;
});
