// Processes up to five jobs concurrently and acknowledges each when it is done.
const amqp = require('amqplib');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

async function main() {
  for (;;) {
    try {
      const connection = await amqp.connect('amqp://rabbitmq?heartbeat=2');
      connection.on('error', () => undefined);
      const lost = new Promise((resolve) => connection.on('close', resolve));
      const channel = await connection.createChannel();
      await channel.assertQueue('jobs');
      await channel.prefetch(5);
      await channel.consume('jobs', async (job) => {
        await wait(100);
        console.log(`${job.fields.redelivered ? 'done again' : 'done'} ${job.content}`);
        try {
          channel.ack(job);
        } catch {
          // The channel has closed, so the job will be redelivered.
        }
      });
      await lost;
    } catch {
      await wait(200);
    }
  }
}
main();
