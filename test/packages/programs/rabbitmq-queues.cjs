// Exercises queue types, queue arguments and routing options, each on a separate connection.
const amqp = require('amqplib');

const wait = (ms = 150) => new Promise((resolve) => setTimeout(resolve, ms));
const url = process.env.AMQP ?? 'amqp://rabbitmq';
const QUORUM = { 'x-queue-type': 'quorum' };
const cases = [];
const check = (name, body) => cases.push([name, body]);

/** Each case has the queue `q` and the dead-letter queue `dead`, under names of its own. */
async function run([name, body], index) {
  const connection = await amqp.connect(url);
  const channel = await connection.createConfirmChannel();
  const failed = new Promise((resolve) => {
    for (const emitter of [connection, channel]) emitter.on('error', resolve);
  });
  const q = `${process.env.PREFIX ?? ''}q${index}`;
  const dead = `${q}-dead`;
  const show = ({ content, fields, properties: { headers } }) => {
    for (const death of headers['x-death'] ?? []) delete death.time;
    const shown = Object.entries(headers).filter(([key]) => !key.startsWith('x-first'));
    return [String(content), fields.redelivered, ...shown.sort().flat()];
  };
  const tools = {
    channel,
    connection,
    q,
    dead,
    declare: (args, options) => channel.assertQueue(q, { arguments: args, ...options }),
    toDead: { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': dead },
    publish: (exchange, key, text, options) =>
      new Promise((resolve) => {
        channel.publish(exchange, key, Buffer.from(text), options, (error) => resolve(!error));
      }),
    send: async (...texts) => {
      const confirmed = [];
      for (const text of texts) confirmed.push(await tools.publish('', q, text));
      return confirmed;
    },
    drain: async (queue = q) => {
      await wait();
      const all = [];
      for (let got; (got = await channel.get(queue, { noAck: true }));) all.push(show(got));
      return all;
    },
    consume: async (options, act = () => undefined) => {
      const got = [];
      const onMessage = (message) => {
        got.push(message && show(message));
        act(message);
      };
      await channel.consume(q, onMessage, options);
      return got;
    },
  };
  await channel.assertQueue(dead);
  const finished = body(tools).then((result) => wait().then(() => JSON.stringify(result)));
  const outcome = await Promise.race([finished.catch(() => failed), failed]);
  await connection.close().catch(() => undefined);
  const text = outcome instanceof Error ? outcome.message.replace(/.* message /s, '') : outcome;
  return `${name}: ${text}`.replaceAll(q, 'q');
}

for (const [type, base] of Object.entries({ classic: {}, quorum: QUORUM })) {
  check(`${type} requeue`, async ({ channel, declare, send, drain, q }) => {
    await declare(base);
    await send('1', '2', '3');
    channel.nack(await channel.get(q));
    return drain();
  });
  check(`${type} closed channel`, async ({ connection, declare, send, drain, q }) => {
    await declare(base);
    await send('1', '2', '3');
    const other = await connection.createChannel();
    await other.prefetch(2);
    await other.consume(q, () => undefined);
    await wait();
    await other.close();
    return drain();
  });
  check(`${type} ttl 0`, async ({ declare, send, consume, drain, toDead, dead }) => {
    await declare({ ...base, ...toDead, 'x-message-ttl': 0 });
    await send('1');
    await wait();
    const got = await consume({ noAck: true });
    await send('2');
    return [await drain(dead), got];
  });
  for (const overflow of ['drop-head', 'reject-publish', 'reject-publish-dlx'])
    check(`${type} ${overflow}`, async ({ declare, send, drain, toDead, dead }) => {
      await declare({ ...base, ...toDead, 'x-max-length': 2, 'x-overflow': overflow });
      return [await send('1', '2', '3', '4', '5'), await drain(), await drain(dead)];
    });
  check(`${type} max bytes`, async ({ declare, send, drain }) => {
    await declare({ ...base, 'x-max-length-bytes': 5 });
    return [await send('11', '22', '33', '4'), await drain()];
  });
  check(`${type} requeue when full`, async ({ channel, declare, send, drain, q }) => {
    await declare({ ...base, 'x-max-length': 2 });
    await send('1', '2');
    const first = await channel.get(q);
    await send('3');
    channel.nack(first);
    return drain();
  });
  check(`${type} length 0`, async ({ declare, send, consume }) => {
    await declare({ ...base, 'x-max-length': 0 });
    await send('1');
    const got = await consume({ noAck: true });
    await send('2');
    return got;
  });
  check(`${type} single active`, async ({ channel, declare, send, consume }) => {
    await declare({ ...base, 'x-single-active-consumer': true });
    const got = [await consume({ consumerTag: 'a', noAck: true }), await consume({ noAck: true })];
    await send('1', '2');
    await wait();
    await channel.cancel('a');
    await send('3');
    return got;
  });
  check(`${type} exclusive consumer`, async ({ declare, consume }) => {
    await declare(base);
    await consume({ exclusive: true });
    return consume();
  });
  check(`${type} consumer priority`, async ({ channel, declare, send, consume }) => {
    await declare(base);
    await channel.prefetch(2);
    const got = [await consume(), await consume({ priority: 5 })];
    await send('1', '2', '3');
    return got;
  });
  check(`${type} expires`, async ({ channel, declare, q }) => {
    await declare({ ...base, 'x-expires': 200 });
    await wait(1_500);
    return channel.checkQueue(q);
  });
  check(`${type} global prefetch`, async ({ channel, declare, consume }) => {
    await declare(base);
    await channel.prefetch(1, true);
    return consume();
  });
  check(`${type} delete if empty`, async ({ channel, declare, q }) => {
    await declare(base);
    return channel.deleteQueue(q, { ifEmpty: true });
  });
  for (const args of [
    { 'x-delivery-limit': 1 },
    { 'x-max-priority': 1 },
    { 'x-queue-mode': 'lazy' },
    { 'x-overflow': 'other' },
    { 'x-max-length': -1 },
    { 'x-message-ttl': '5' },
    { 'x-expires': 0 },
    { 'x-dead-letter-routing-key': 'a' },
    { own: 1 },
  ])
    check(`${type} ${JSON.stringify(args)}`, ({ declare }) => declare({ ...base, ...args }));
}
for (const option of ['exclusive', 'autoDelete'])
  check(`quorum ${option}`, ({ declare }) => declare(QUORUM, { [option]: true }));
check('delivery limit', async ({ channel, declare, send, consume, drain, toDead, dead }) => {
  await declare({ ...QUORUM, ...toDead, 'x-delivery-limit': 2 });
  await send('1', '2');
  await channel.prefetch(1);
  const got = await consume({}, (message) => channel.nack(message));
  await wait(600);
  return [got, await drain(dead)];
});
check('priorities', async ({ declare, publish, drain, q }) => {
  await declare({ 'x-max-priority': 3 });
  for (const priority of [1, undefined, 3, 9, 2]) await publish('', q, `${priority}`, { priority });
  return drain();
});
check('CC and BCC', async ({ declare, publish, drain, q, dead }) => {
  await declare();
  await publish('', 'none', '1', { CC: [q], BCC: [dead, q] });
  return [await drain(), await drain(dead)];
});
check('CC of a dead letter', async ({ declare, publish, drain, toDead, q, dead }) => {
  await declare({ ...toDead, 'x-message-ttl': 0 });
  await publish('', q, '1', { CC: ['a'], BCC: ['b'] });
  return drain(dead);
});
check('CC as text', ({ publish, q }) => publish('', q, '1', { headers: { CC: 'a' } }));
check('other user', ({ publish, q }) => publish('', q, '1', { userId: 'other' }));
check('multiple ack of a settled tag', async ({ channel, declare, send, q }) => {
  await declare();
  await send('1', '2');
  await channel.get(q);
  const second = await channel.get(q);
  channel.ack(second);
  channel.ack(second, true);
});
check('multiple ack of a future tag', async ({ channel, declare, send, q }) => {
  await declare();
  await send('1');
  await channel.get(q);
  channel.ack({ fields: { deliveryTag: 9 } }, true);
});
check('alternate exchange', async ({ channel, declare, publish, drain, q, dead }) => {
  await declare();
  await channel.assertExchange(dead, 'fanout');
  await channel.assertExchange(q, 'direct', { alternateExchange: dead });
  await channel.bindQueue(dead, dead, '');
  await channel.bindQueue(q, q, 'a');
  for (const key of ['a', 'b']) await publish(q, key, key);
  return [await drain(), await drain(dead)];
});
check('other alternate exchange', async ({ channel, q }) => {
  await channel.assertExchange(q, 'direct', { alternateExchange: 'a' });
  await channel.assertExchange(q, 'direct');
});
check('bind to the default exchange', ({ channel, dead }) => channel.bindQueue(dead, '', 'a'));
check('empty topic key', async ({ channel, publish, drain, q, dead }) => {
  await channel.assertExchange(q, 'topic');
  await channel.bindQueue(dead, q, '*');
  for (const key of ['', 'a']) await publish(q, key, key);
  return drain(dead);
});
for (const mode of [undefined, 'any', 'all-with-x', 'other'])
  check(`headers ${mode}`, async ({ channel, publish, drain, q, dead }) => {
    await channel.assertExchange(q, 'headers');
    await channel.bindQueue(dead, q, '', { 'x-match': mode, a: 1, b: null, 'x-c': 'c' });
    const all = [{}, { a: 1 }, { a: '1', b: 2 }, { a: 1, b: 2 }, { a: 1, b: 2, 'x-c': 'c' }];
    for (const [index, headers] of all.entries()) await publish(q, '', `${index}`, { headers });
    return (await drain(dead)).map(([text]) => text);
  });
check('unbind with other arguments', async ({ channel, publish, drain, q, dead }) => {
  await channel.assertExchange(q, 'direct');
  await channel.bindQueue(dead, q, 'a', { own: 1 });
  await channel.unbindQueue(dead, q, 'a');
  await publish(q, 'a', '1');
  return drain(dead);
});
const replyTo = 'amq.rabbitmq.reply-to';
check('direct reply', async ({ channel, declare, publish, consume, q }) => {
  const replies = [await channel.assertQueue(replyTo)];
  await declare();
  await channel.consume(replyTo, ({ content }) => replies.push(String(content)), { noAck: true });
  await consume({ noAck: true }, ({ properties }) => publish('', properties.replyTo, 'reply'));
  await publish('', q, 'request', { replyTo });
  return replies;
});
check('direct reply without a consumer', ({ publish, q }) => publish('', q, '1', { replyTo }));
check('direct reply with acks', ({ channel }) => channel.consume(replyTo, () => undefined));

async function main() {
  await wait();
  for (let start = 0; start < cases.length; start += 12) {
    const running = cases.slice(start, start + 12).map((one, at) => run(one, start + at));
    for (const line of await Promise.all(running)) console.log(line);
  }
}
main();
