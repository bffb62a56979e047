// Stores a random number in Redis or a file, calls a URL, or fails.
const { connect } = require('node:net');

const { STORE, CALL, EXIT, FOLDER } = process.env;
console.log('applying 0001_orders.sql');
if (EXIT === 'never') setInterval(() => undefined, 1000);
else if (EXIT === 'throw') throw new Error('syntax error in migration');
else process.exitCode = Number(EXIT ?? 0);
if (FOLDER !== undefined) {
  const fs = require('node:fs');
  fs.mkdirSync(`${FOLDER}/seed`);
  fs.writeFileSync(`${FOLDER}/seed/rows`, `${Math.random()}\n`);
  fs.rmSync(`${FOLDER}/check.cjs`, { force: true });
}
if (CALL !== undefined) require('node:http').get(CALL, (response) => response.resume());
if (STORE !== undefined) {
  const socket = connect(6379, STORE).on('data', () => socket.end());
  const value = String(Math.floor(Math.random() * 9e8) + 1e8);
  socket.write(`*3\r\n$5\r\nRPUSH\r\n$4\r\nseed\r\n$9\r\n${value}\r\n`);
}
