import { connect } from 'node:net';

connect(6379, 'one').on('error', () => undefined);
const socket = connect(6379, 'two');
setInterval(() => socket.write('PING\r\n'), 100);
