// Exercises the common operations of amqplib against one server.
const amqp = require('amqplib');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const say = (...words) => console.log(words.join(' '));

async function main() {
  await wait(100);
  const connection = await amqp.connect('amqp://rabbitmq');
  connection.on('error', ({ message }) => say('connection:', message));
  const channel = await connection.createConfirmChannel();
  channel.on('return', ({ fields }) => say('returned', fields.replyText, fields.routingKey));

  // Exchanges.
  const { queue } = await channel.assertQueue('', { exclusive: true });
  say('named', queue.startsWith('amq.gen-'));
  for (const [type, pattern] of Object.entries({ direct: 'a.b', topic: 'a.#', fanout: '' })) {
    await channel.assertExchange(type, type);
    await channel.bindQueue(queue, type, pattern);
  }
  await channel.consume(
    queue,
    ({ fields, content, properties }) => {
      say('got', fields.exchange, fields.routingKey, content, JSON.stringify(properties.headers));
    },
    { noAck: true },
  );
  for (const key of ['a.b', 'a.b.c', 'b'])
    for (const type of ['direct', 'topic', 'fanout'])
      channel.publish(type, key, Buffer.from('é'), {
        mandatory: true,
        headers: { n: 1.5, s: 'é' },
      });
  await channel.waitForConfirms();

  // With a prefetch of two, one message is requeued and one is dead-lettered.
  await channel.assertQueue('dead');
  const deadLetters = { deadLetterExchange: '', deadLetterRoutingKey: 'dead' };
  await channel.assertQueue('jobs', deadLetters);
  await channel.prefetch(2);
  const jobs = [];
  const { consumerTag } = await channel.consume('jobs', (job) => jobs.push(job));
  for (const job of ['1', '2', '3']) channel.sendToQueue('jobs', Buffer.from(job));
  await channel.waitForConfirms();
  await wait(100);
  say('two at a time', jobs.length);
  channel.nack(jobs[0], false, true);
  channel.reject(jobs[1], false);
  await wait(100);
  say('then', ...jobs.slice(2).map(({ content, fields }) => `${content} ${fields.redelivered}`));
  channel.ackAll();
  await channel.cancel(consumerTag);
  const dead = await channel.get('dead');
  const [{ count, reason }] = dead.properties.headers['x-death'];
  say('dead', dead.content, count, reason, (await channel.checkQueue('jobs')).messageCount);
  channel.ack(dead);

  // Delayed messages, using a TTL and dead-lettering.
  await channel.assertQueue('later', { ...deadLetters, messageTtl: 500 });
  channel.sendToQueue('later', Buffer.from('late'));
  await wait(400);
  say('early', await channel.get('dead'));
  await wait(200);
  say('late', (await channel.get('dead')).content);

  // Requests that the server rejects.
  for (const ask of [
    (other) => other.checkQueue('none'),
    (other) => other.assertQueue('jobs', { durable: false, ...deadLetters }),
    (other) =>
      other.assertQueue('ranked', { arguments: { 'x-dead-letter-strategy': 'at-least-once' } }),
  ]) {
    const other = await connection.createChannel();
    other.on('error', () => undefined);
    await ask(other).catch(({ message }) => say(message));
  }
}
main();
