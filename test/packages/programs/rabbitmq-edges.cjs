// Exercises AMQP edge cases, each on a separate channel.
const amqp = require('amqplib');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const say = (...words) => console.log(words.join(' '));
const url = process.env.AMQP ?? 'amqp://rabbitmq';

async function main() {
  await wait(100);
  const one = await amqp.connect(url);
  const other = await amqp.connect(url);
  for (const connection of [one, other])
    connection.on('error', ({ message }) => say('lost', message));

  /** Runs one case on a new channel, because an error closes the channel. */
  async function ask(name, body, connection = one) {
    const channel = await connection.createConfirmChannel();
    const closed = new Promise((resolve) => {
      channel.on('error', ({ message }) => resolve(message));
    });
    try {
      const answer = await body(channel);
      const error = await Promise.race([closed, wait(100)]);
      say(name, error ?? JSON.stringify(answer));
      if (error === undefined) await channel.close();
    } catch ({ message }) {
      say(name, message);
    }
  }
  const texts = (messages) => messages.map(({ content }) => String(content));
  const send = async (channel, queue, ...all) => {
    for (const text of all) channel.sendToQueue(queue, Buffer.from(text));
    await channel.waitForConfirms();
  };

  await ask('reserved', (channel) => channel.assertQueue('amq.mine'));
  await ask('reserved exchange', (channel) => channel.assertExchange('amq.mine', 'direct'));
  await ask('no exchange', async (channel) => channel.publish('none', '', Buffer.from('')));
  await ask('bind to none', async (channel) => {
    await channel.assertQueue('q');
    return channel.bindQueue('q', 'none', '');
  });
  await ask('bad tag', async (channel) => channel.ack({ fields: { deliveryTag: 7 } }));
  await ask('other type', async (channel) => {
    await channel.assertExchange('e', 'direct');
    return channel.assertExchange('e', 'fanout');
  });
  await ask('not durable', (channel) => channel.assertExchange('e', 'direct', { durable: false }));
  await ask('other ttl', (channel) => channel.assertQueue('q', { messageTtl: 5 }));
  await ask('bad expiration', async (channel) => {
    channel.sendToQueue('q', Buffer.from(''), { expiration: 'soon' });
  });
  await ask('counts', async (channel) => {
    await send(channel, 'q', 'a', 'b', 'c');
    return [await channel.checkQueue('q'), await channel.purgeQueue('q')];
  });
  await ask('not empty', async (channel) => {
    await send(channel, 'q', 'a');
    return channel.deleteQueue('q', { ifEmpty: true });
  });
  await ask('in use', async (channel) => {
    await channel.consume('q', () => undefined);
    return channel.deleteQueue('q', { ifUnused: true });
  });
  await ask('delete', (channel) => channel.deleteQueue('q'));
  await ask('delete again', (channel) => channel.deleteQueue('q'));
  await ask('same tag', async (channel) => {
    await channel.assertQueue('q');
    await channel.consume('q', () => undefined, { consumerTag: 'mine' });
    await channel.cancel('mine');
  });
  await ask('cancelled', async (channel) => {
    const told = [];
    await channel.consume('q', (message) => told.push(message));
    await channel.deleteQueue('q');
    await wait(50);
    return told;
  });

  // Exclusive and auto-delete queues.
  await ask('mine', (channel) => channel.assertQueue('mine', { exclusive: true }));
  await ask('not yours', (channel) => channel.checkQueue('mine'), other);
  await ask('goes', async (channel) => {
    await channel.assertQueue('goes', { autoDelete: true });
    const { consumerTag } = await channel.consume('goes', () => undefined);
    await channel.cancel(consumerTag);
    return channel.checkQueue('goes');
  });

  // Order of requeued messages, and the queue length limit.
  await ask('order', async (channel) => {
    await channel.assertQueue('order', { maxLength: 4 });
    await send(channel, 'order', '1', '2', '3', '4', '5');
    const got = [];
    for (let at = 0; at < 3; at += 1) got.push(await channel.get('order'));
    channel.nack(got[1], true, true);
    await wait(50);
    const again = [await channel.get('order'), await channel.get('order')];
    const last = await channel.get('order');
    return [...texts([...got, ...again, last]), again[0].fields, last.fields.redelivered];
  });
  await ask('turns', async (channel) => {
    await channel.assertQueue('turns');
    const turns = [];
    for (const name of ['a', 'b', 'c'])
      await channel.consume('turns', ({ content }) => turns.push(name + content), { noAck: true });
    await send(channel, 'turns', '1', '2', '3', '4', '5');
    await wait(50);
    return turns.sort((x, y) => x.at(-1) - y.at(-1));
  });
  await ask('prefetch of all', async (channel) => {
    await channel.assertQueue('all');
    await channel.prefetch(2, true);
    const got = [];
    for (let consumer = 0; consumer < 2; consumer += 1)
      await channel.consume('all', (message) => got.push(message));
    await send(channel, 'all', '1', '2', '3', '4');
    await wait(50);
    const before = got.length;
    channel.ack(got[0]);
    await wait(50);
    return [before, got.length];
  });

  // Headers of dead-lettered messages.
  await ask('deaths', async (channel) => {
    await channel.assertExchange('dlx', 'fanout');
    await channel.assertQueue('graves');
    await channel.bindQueue('graves', 'dlx', '');
    await channel.assertQueue('short', { deadLetterExchange: 'dlx', maxLength: 1 });
    channel.sendToQueue('short', Buffer.from('1'), { expiration: '100', headers: { own: 1 } });
    await wait(300);
    await send(channel, 'short', '2', '3');
    await wait(50);
    const dead = [await channel.get('graves'), await channel.get('graves')];
    return dead.map(({ fields, properties: { headers, expiration } }) => {
      for (const death of headers['x-death']) delete death.time;
      return [fields.exchange, fields.routingKey, expiration, headers];
    });
  });
  await ask('round and round', async (channel) => {
    const ring = { deadLetterExchange: '', deadLetterRoutingKey: 'ring', messageTtl: 50 };
    await channel.assertQueue('ring', ring);
    await send(channel, 'ring', 'x');
    await wait(300);
    return (await channel.checkQueue('ring')).messageCount;
  });
  await ask('large', async (channel) => {
    await channel.assertQueue('large');
    await send(channel, 'large', 'x'.repeat(300_000), '');
    return [
      (await channel.get('large')).content.length,
      (await channel.get('large')).content.length,
    ];
  });
  await ask('recovered', async (channel) => {
    await channel.assertQueue('back');
    await send(channel, 'back', '1');
    await channel.get('back');
    await channel.recover();
    return (await channel.get('back')).fields;
  });
  await ask('a tag twice', async (channel) => {
    for (let at = 0; at < 2; at += 1)
      await channel.consume('back', () => undefined, { consumerTag: 'mine' });
  });
  await ask('a kind unknown', (channel) => channel.assertExchange('odd', 'odd'), other);
  for (const connection of [one, other]) await connection.close().catch(() => undefined);
}
main();
