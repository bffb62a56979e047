// Needs PostgreSQL's initdb and postgres on the PATH. They refuse to run as root.
import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

import * as real from '../real-world.mjs';

const folder = real.createFolder();
const port = await real.findFreePort();
execFileSync('initdb', ['--auth=trust', '--username=app', folder]);
await real.start('postgres', ['-D', folder, '-h', real.HOST, '-p', port, '-k', folder], port);
await sleep(3000);

await real.confirm(async (hasFault) => {
  const proxy = await real.startProxy(port);
  if (hasFault)
    proxy.onRequest = (bytes) => (bytes.includes('select') ? 'lose response' : undefined);
  const api = await real.startService({
    DATABASE_URL: `postgres://app@${real.HOST}:${proxy.port}/postgres`,
  });
  const response = await Promise.race([real.call(api, 'GET', '/'), sleep(20_000)]);
  if (response === undefined) return 'no response after 20 s';
  console.log(`status ${response.status}: ${response.body}`);
  return null;
});
