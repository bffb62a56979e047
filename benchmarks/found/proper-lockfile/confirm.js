import { setTimeout as sleep } from 'node:timers/promises';

import * as real from '../real-world.mjs';

// The race is short, so it takes many attempts.
const PATHS = Array.from({ length: 1000 }, (_, index) => `/${index}`);

await real.confirm(async (hasFault) => {
  const env = { LOCKS: real.createFolder() };
  if (hasFault) {
    const holder = await real.startService(env);
    for (const path of PATHS) await real.call(holder, 'POST', path);
    await holder.kill();
    await sleep(8000);
  }
  const rivals = [await real.startService(env), await real.startService(env)];
  let count = 0;
  for (const path of PATHS) {
    const responses = await Promise.all(rivals.map((rival) => real.call(rival, 'POST', path)));
    if (responses.every(({ status }) => status === 200)) count += 1;
  }
  for (const rival of rivals) await rival.kill();
  return count === 0 ? null : `two processes hold ${count} of ${PATHS.length} locks`;
});
