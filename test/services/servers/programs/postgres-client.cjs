// A minimal PostgreSQL client that supports only simple queries.
const { connect } = require('node:net');

/** Returns rows as `a|b` and errors as their SQLSTATE codes. */
function answersIn(bytes) {
  const found = [];
  for (let at = 0; at < bytes.length; at += 1 + bytes.readInt32BE(at + 1)) {
    const type = String.fromCharCode(bytes[at]);
    if (type === 'E') found.push(/\0C(\w{5})/.exec(bytes.toString('latin1', at))[1]);
    if (type !== 'D') continue;
    const values = [];
    for (let count = bytes.readInt16BE(at + 5), from = at + 7; count > 0; count -= 1) {
      const length = bytes.readInt32BE(from);
      values.push(length < 0 ? 'null' : bytes.toString('utf8', from + 4, from + 4 + length));
      from += 4 + Math.max(length, 0);
    }
    found.push(values.join('|'));
  }
  return found;
}

const framed = (body) => {
  const bytes = Buffer.from(`\0\0\0\0${body}\0`, 'latin1');
  bytes.writeInt32BE(bytes.length);
  return bytes;
};

/** `ask(sql)` resolves to the response, and `closed` to the reason why the connection ended. */
exports.postgresClient = (host) => {
  const socket = connect(5432, host);
  let bytes = Buffer.alloc(0);
  const waiting = [];
  socket.on('data', (chunk) => {
    bytes = Buffer.concat([bytes, chunk]);
    // Every response ends with ReadyForQuery.
    if (bytes.at(-6) !== 90 || bytes.readInt32BE(bytes.length - 5) !== 5) return;
    const answers = answersIn(bytes);
    bytes = Buffer.alloc(0);
    waiting.shift()(answers);
  });
  const next = (message) => {
    socket.write(message);
    return new Promise((resolve) => waiting.push(resolve));
  };
  const closed = new Promise((resolve) => {
    socket.on('error', ({ code }) => resolve(code)).on('close', () => resolve('closed'));
  });
  const started = next(framed('\0\3\0\0user\0app\0'));
  return {
    closed,
    ask: async (sql) => {
      await started;
      return next(Buffer.concat([Buffer.from('Q'), framed(sql)]));
    },
  };
};
