// A saga coordinator. A file holds the steps of each unfinished saga.
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

function sync(path) {
  const descriptor = fs.openSync(path);
  try {
    fs.fsyncSync(descriptor);
  } catch (error) {
    console.error(error);
    process.exit(1);
  }
  fs.closeSync(descriptor);
}

export function coordinator({ directory, participants, timeoutMs }) {
  function begin(file, steps) {
    fs.writeFileSync(`${file}.new`, JSON.stringify(steps));
    sync(`${file}.new`);
    fs.renameSync(`${file}.new`, file);
    sync(directory);
  }

  function end(file) {
    fs.unlinkSync(file);
    sync(directory);
  }

  async function rollBack(file, steps) {
    for (const step of steps.toReversed())
      while (
        await participants.compensate(step).then(
          () => false,
          () => true,
        )
      )
        await sleep(timeoutMs / 3);
    end(file);
  }

  sync(directory);
  for (const name of fs.readdirSync(directory).filter((name) => name.endsWith('.saga')))
    rollBack(`${directory}/${name}`, JSON.parse(fs.readFileSync(`${directory}/${name}`, 'utf8')));

  return {
    async transfer({ id, branches }) {
      const file = `${directory}/${id}.saga`;
      const steps = [];
      begin(file, branches);
      try {
        for (const step of branches) {
          steps.push(step);
          await participants.apply(step);
        }
      } catch {
        rollBack(file, steps);
        return false;
      }
      end(file);
      return true;
    },
  };
}
