// Presumed abort, with one append-only log of commit decisions.
import fs from 'node:fs';

function sync(descriptor) {
  try {
    fs.fsyncSync(descriptor);
  } catch {
    process.exit(1);
  }
}

export function coordinator({ directory, participants, timeoutMs }) {
  const file = `${directory}/decisions.log`;
  const log = fs.openSync(file, 'a+');
  const text = fs.readFileSync(file, 'latin1');
  const whole = text.slice(0, text.lastIndexOf('\n') + 1);
  // Otherwise the next decision continues the torn line, and the next recovery misses it.
  if (process.env.MISTAKE !== 'keeps a torn line') fs.ftruncateSync(log, whole.length);
  sync(log);
  sync(fs.openSync(directory, 'r'));
  const committed = new Set(whole.split('\n'));
  const running = new Set();

  const finish = (branch) =>
    participants[committed.has(branch.id) ? 'commit' : 'abort'](branch).catch(() => {});

  async function recover() {
    const open = await participants.listPrepared().catch(() => []);
    for (const branch of open) if (!running.has(branch.id)) finish(branch);
  }
  recover();
  setInterval(recover, timeoutMs);

  return {
    async transfer({ id, branches }) {
      running.add(id);
      const votes = await Promise.allSettled(branches.map((one) => participants.prepare(one)));
      const commits = votes.every(({ status }) => status === 'fulfilled');
      if (commits) {
        fs.writeSync(log, `${id}\n`);
        sync(log);
        committed.add(id);
      }
      running.delete(id);
      branches.forEach(finish);
      return commits;
    },
  };
}
