// Needs java and mvn on the PATH. Maven downloads the broker.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import * as real from '../real-world.mjs';

const FIND_COORDINATOR = 10;
const folder = real.createFolder();
const [port, controllerPort] = [await real.findFreePort(), await real.findFreePort()];
const proxy = await real.startProxy(port);
const BROKER = `${real.HOST}:${proxy.port}`;
const config = join(folder, 'server.properties');
const settings = [
  'process.roles=broker,controller',
  'node.id=1',
  `controller.quorum.voters=1@${real.HOST}:${controllerPort}`,
  'controller.listener.names=CONTROLLER',
  `listeners=PLAINTEXT://${real.HOST}:${port},CONTROLLER://${real.HOST}:${controllerPort}`,
  `advertised.listeners=PLAINTEXT://${BROKER}`,
  'offsets.topic.replication.factor=1',
  'offsets.topic.num.partitions=1',
  `log.dirs=${join(folder, 'logs').replaceAll('\\', '/')}`,
];
writeFileSync(config, settings.join('\n'));
const jars = join(folder, 'classpath');
execFileSync('mvn', ['-q', 'dependency:build-classpath', `-Dmdep.outputFile=${jars}`]);
const java = ['-cp', readFileSync(jars, 'utf8')];
const format = ['format', '--cluster-id', 'c3BsaXRicmFpbi1rYWZrYQ', '--config', config];
execFileSync('java', [...java, 'kafka.tools.StorageTool', ...format], { stdio: 'ignore' });
await real.start('java', [...java, 'kafka.Kafka', config], port);

await real.confirm(async (hasFault) => {
  let isArmed = hasFault;
  proxy.onRequest = (bytes) => {
    if (!isArmed || bytes.length < 6 || bytes.readInt16BE(4) !== FIND_COORDINATOR) return undefined;
    isArmed = false;
    return 'lose request';
  };
  const worker = await real.startService({ BROKER, TOPIC: hasFault ? 'fault' : 'control' });
  await real.call(worker, 'POST', '/');
  await sleep(40_000);
  const { body } = await real.call(worker, 'GET', '/');
  await worker.kill();
  return body === '1' ? null : 'the message was never consumed';
});
