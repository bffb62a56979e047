const { io } = require('socket.io-client');

const socket = io('http://rooms:3000', { transports: ['websocket'], timeout: 3000 });
socket.on('connect_error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({
  'POST /messages'(message) {
    if (!socket.connected) throw new Error('The rooms service is unavailable.');
    return socket.emitWithAck('message', message);
  },
});
