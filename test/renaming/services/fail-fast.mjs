// Exits with an uncaught error when it loses its connection, and relies on being restarted.
import { createServer } from 'node:http';
import { connect } from 'node:net';

const socket = connect(6379, 'cache').resume();
socket.on('error', () => undefined);
socket.on('close', () => {
  throw new Error('the connection was closed');
});

createServer((_, response) => response.end('{}')).listen(3000);
