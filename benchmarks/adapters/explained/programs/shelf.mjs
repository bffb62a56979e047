// An embedded store on one server, with a file for each key.
import fs from 'node:fs/promises';

async function sync(path) {
  const handle = await fs.open(path);
  await handle.sync().catch((error) => {
    console.error(error);
    process.exit(1);
  });
  await handle.close();
}

export async function server({ directory }) {
  const queues = new Map();
  const enqueue = (key, work) => {
    const result = (queues.get(key) ?? Promise.resolve()).then(work);
    queues.set(key, Promise.allSettled([result]));
    return result;
  };

  async function load(key) {
    try {
      return JSON.parse(await fs.readFile(`${directory}/${key}.json`, 'utf8'));
    } catch (error) {
      if (error.code === 'ENOENT') return null;
      throw error;
    }
  }

  async function save(key, value) {
    const temporary = `${directory}/${key}.tmp`;
    await fs.writeFile(temporary, JSON.stringify(value));
    await sync(temporary);
    await fs.rename(temporary, `${directory}/${key}.json`);
    await sync(directory);
  }

  await sync(directory);
  return {
    read: ({ key }) => enqueue(key, () => load(key)),
    write: ({ key, value }) => enqueue(key, () => save(key, value)),
  };
}
