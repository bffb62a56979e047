// A store that appends records of 8 bytes to one file, with the mistake that MISTAKE names.
import fs from 'node:fs';

const { MISTAKE } = process.env;
const RECORD_BYTES = 8;
const MARKER = 0xab;

function sync(path) {
  const descriptor = fs.openSync(path);
  fs.fsyncSync(descriptor);
  fs.closeSync(descriptor);
}

export function server({ directory }) {
  const file = `${directory}/records`;
  const values = new Map();
  fs.appendFileSync(file, '');
  sync(file);
  const bytes = fs.readFileSync(file);
  for (let at = 0; at < bytes.length; at += RECORD_BYTES)
    if (bytes[at] === MARKER || MISTAKE === 'trusts zeros')
      values.set(bytes[at + 1] === 0 ? 'x' : 'y', bytes.readInt32BE(at + 4));
  return {
    read: ({ key }) => values.get(key) ?? null,
    write({ key, value }) {
      const record = Buffer.from([MARKER, key === 'x' ? 0 : 1, 0, 0, 0, 0, 0, 0]);
      record.writeInt32BE(value, 4);
      fs.appendFileSync(file, record);
      sync(file);
      values.set(key, value);
    },
  };
}
