// Holds a delivery without acknowledging it.
const amqp = require('amqplib');

setTimeout(async () => {
  const connection = await amqp.connect('amqp://rabbitmq');
  const [channel, other] = [await connection.createChannel(), await connection.createChannel()];
  channel.on('error', async ({ message }) => {
    console.log(message);
    console.log('redelivered', (await other.get('jobs')).fields.redelivered);
  });
  await channel.assertQueue('jobs', { arguments: { 'x-consumer-timeout': 70_000 } });
  await channel.consume('jobs', () => undefined);
  channel.sendToQueue('jobs', Buffer.from('1'));
}, 100);
