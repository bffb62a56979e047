// Negotiates a frame size that is too small, and then exceeds a valid one.
const amqp = require('amqplib');

const url = process.env.AMQP ?? 'amqp://rabbitmq';
const log = ({ message }) => console.log(message);

setTimeout(async () => {
  await amqp.connect(`${url}?frameMax=1024`).catch(log);
  const connection = await amqp.connect(`${url}?frameMax=8192`);
  connection.on('error', log);
  const channel = await connection.createChannel();
  channel.publish('', 'none', Buffer.alloc(1), { headers: { a: 'x'.repeat(9_000) } });
}, 100);
