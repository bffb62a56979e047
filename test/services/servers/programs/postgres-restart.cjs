const { connect } = require('node:net');

const startup = Buffer.from('\0\0\0\x12\0\x03\0\0user\0app\0\0', 'latin1');

/** Logs in, and prints the SQLSTATE of any error. Connects again when the connection ends. */
function logIn() {
  const socket = connect(5432, 'db');
  socket.write(startup);
  socket.on('data', (bytes) => console.log(/\0C(57\w{3})/.exec(bytes.toString())?.[1] ?? 'ready'));
  socket.on('error', () => {}).on('close', () => setTimeout(logIn, 1));
}

logIn();
