const { Server } = require('socket.io');

const io = new Server(3000, { pingInterval: 5000, pingTimeout: 5000, serveClient: false });
io.on('connection', (socket) =>
  socket.on('message', (message, acknowledge) => {
    socket.broadcast.emit('message', message);
    acknowledge('sent');
  }),
);

require('../../common/shutdown.cjs')(() => io.close());
