// Publishes 100 jobs, retrying each until it is confirmed.
const amqp = require('amqplib');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

async function main() {
  let job = 0;
  while (job < 100) {
    try {
      const connection = await amqp.connect('amqp://rabbitmq?heartbeat=2');
      connection.on('error', () => undefined);
      const channel = await connection.createConfirmChannel();
      await channel.assertQueue('jobs');
      for (; job < 100; job += 1) {
        channel.sendToQueue('jobs', Buffer.from(String(job)), { persistent: true });
        await channel.waitForConfirms();
        console.log(`confirmed ${job}`);
        await wait(50);
      }
    } catch {
      await wait(200);
    }
  }
}
main();
