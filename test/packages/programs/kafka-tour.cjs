// Exercises the common operations of KafkaJS against one broker.
const { Kafka, logLevel } = require('kafkajs');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const say = (...words) => console.log(words.join(' '));

async function main() {
  await wait(100);
  const kafka = new Kafka({
    brokers: ['kafka:9092'],
    clientId: 'tour',
    logLevel: logLevel.NOTHING,
  });
  const admin = kafka.admin();
  await admin.connect();
  const orders = { topic: 'orders', numPartitions: 2 };
  say('created', await admin.createTopics({ topics: [orders] }));
  say('again', await admin.createTopics({ topics: [orders] }));

  const producer = kafka.producer();
  await producer.connect();
  const messages = ['a', 'b', 'c'].map((key) => ({ key, value: `${key}é`, headers: { n: '1' } }));
  for (const acks of [-1, 1]) await producer.send({ topic: 'orders', acks, messages });
  await producer.send({ topic: 'orders', compression: 1, messages });
  await producer.send({ topic: 'new', messages });
  say('topics', ...(await admin.listTopics()).sort());
  const ends = await admin.fetchTopicOffsets('orders');
  say(
    'ends',
    ends.reduce((sum, { offset }) => sum + Number(offset), 0),
  );

  const consumer = kafka.consumer({ groupId: 'shop' });
  await consumer.connect();
  await consumer.subscribe({ topics: ['orders'], fromBeginning: true });
  const read = [];
  await consumer.run({
    eachMessage: async ({ message }) => {
      read.push(`${message.key} ${message.value} ${message.headers.n}`);
    },
  });
  await wait(5_000);
  say('read', read.length, ...new Set(read.sort()));
  await consumer.disconnect();
  const [{ partitions }] = await admin.fetchOffsets({ groupId: 'shop', topics: ['orders'] });
  say(
    'committed',
    partitions.reduce((sum, { offset }) => sum + Math.max(0, offset), 0),
  );

  const refusals = [
    () => admin.createTopics({ topics: [{ topic: 'many', replicationFactor: 3 }] }),
    () => kafka.producer({ transactionalId: 't', retry: { retries: 0 } }).transaction(),
    () =>
      admin.describeAcls({
        resourceType: 1,
        resourcePatternType: 1,
        operation: 1,
        permissionType: 1,
      }),
  ];
  for (const ask of refusals)
    await ask().then(
      (answer) => say('answer', JSON.stringify(answer)),
      ({ message, errors }) => say('refused', errors?.[0].message ?? message),
    );
}
main();
