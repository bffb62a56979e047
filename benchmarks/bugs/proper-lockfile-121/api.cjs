// Draws numbers from a file that the replicas share.
const { randomUUID } = require('node:crypto');
const fs = require('node:fs/promises');
const lockfile = require('proper-lockfile');

const COUNTER = '/data/counter';
const retries = { retries: 40, minTimeout: 500, maxTimeout: 500 };
const onCompromised = require('../../common/log-error.cjs');

require('../../common/serve.cjs')({
  async 'POST /numbers'() {
    const release = await lockfile.lock(COUNTER, {
      realpath: false,
      stale: 5000,
      retries,
      onCompromised,
    });
    try {
      const fromMs = Date.now();
      const number = Number(await fs.readFile(COUNTER, 'utf8').catch(() => 0)) + 1;
      const draft = `${COUNTER}.${randomUUID()}`;
      await fs.writeFile(draft, String(number), { flush: true });
      await fs.rename(draft, COUNTER);
      const folder = await fs.open('/data');
      await folder.sync().finally(() => folder.close());
      return { number, fromMs, toMs: Date.now() };
    } finally {
      await release().catch(onCompromised);
    }
  },
});
