// Needs mongod on the PATH.
import { setTimeout as sleep } from 'node:timers/promises';

import * as real from '../real-world.mjs';

const port = await real.findFreePort();
const args = ['--bind_ip', real.HOST, '--port', port, '--nounixsocket'];
await real.start('mongod', [...args, '--dbpath', real.createFolder()], port);

await real.confirm(async (hasFault) => {
  const proxy = await real.startProxy(port);
  const MONGODB_URL = `mongodb://${real.HOST}:${proxy.port}/${hasFault ? 'fault' : 'control'}`;
  const api = await real.startService({ MONGODB_URL });
  await real.call(api, 'POST', '/');
  if (hasFault) proxy.onRequest = (bytes) => bytes.includes('\x02update\0') && 'lose response';
  await real.call(api, 'POST', '/');
  proxy.onRequest = () => undefined;
  await sleep(2000);
  const { status, body } = await real.call(api, 'POST', '/');
  return status === 200 ? null : `the next edit fails: ${body}`;
});
