// A store on one server, which writes its file only when it shuts down.
import { existsSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';

export function server({ directory }) {
  const file = `${directory}/values.json`;
  const values = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  let isClosed = false;
  return {
    read: ({ key }) => values[key],
    write({ key, value, refuse }) {
      if (isClosed) refuse('closed');
      values[key] = value;
    },
    async shutdown() {
      isClosed = true;
      if (process.env.MISTAKE !== 'saves nothing') await writeFile(file, JSON.stringify(values));
    },
  };
}
