// A store on one server, which appends a line of JSON for each write.
import fs from 'node:fs';

export function server({ directory }) {
  const path = `${directory}/data.jsonl`;
  const file = fs.openSync(path, 'a');
  const text = fs.readFileSync(path, 'utf8');
  const whole =
    process.env.MISTAKE === 'parses half a line' ? text : text.slice(0, text.lastIndexOf('\n') + 1);
  const lines = whole.split('\n').filter(Boolean);
  const values = new Map(lines.map((line) => JSON.parse(line)));
  fs.ftruncateSync(file, whole.length);
  fs.fsyncSync(file);
  fs.fsyncSync(fs.openSync(directory));
  return {
    read: ({ key }) => values.get(key),
    write({ key, value }) {
      fs.writeSync(file, `${JSON.stringify([key, value])}\n`);
      fs.fsyncSync(file);
      values.set(key, value);
    },
  };
}
