// Exercises the administration API of KafkaJS against three brokers.
const { ConfigResourceTypes, Kafka, logLevel } = require('kafkajs');

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const say = (name, value) => console.log(`${name} ${JSON.stringify(value)}`);
const refuse = (name, promise) =>
  promise.then(
    () => say(name, 'accepted'),
    (error) => say(name, error.errors?.[0].type ?? error.type ?? error.name),
  );

async function main() {
  const kafka = new Kafka({ brokers: ['broker2:9092'], logLevel: logLevel.NOTHING });
  const admin = kafka.admin();
  const producer = kafka.producer();
  await Promise.all([admin.connect(), producer.connect()]);
  const topic = 'orders';
  const create = (options) => admin.createTopics({ topics: [{ topic, ...options }] });
  const setting = (name, value) => ({ configEntries: [{ name, value }] });
  await refuse('factor', create({ replicationFactor: 4 }));
  await refuse('typo', create(setting('retention', '1')));
  await refuse('compression', create(setting('compression.type', 'lz4')));
  await create(setting('message.timestamp.type', 'CreateTime'));
  await admin.createPartitions({ topicPartitions: [{ topic, count: 3 }] });
  const [{ partitions }] = (await admin.fetchTopicMetadata({ topics: [topic] })).topics;
  say('replicas', partitions.map(({ replicas }) => replicas.join('')).join(' '));
  say('brokers', (await admin.describeCluster()).brokers.length);

  const send = (messages) => producer.send({ topic, messages });
  await refuse('large', send([{ value: Buffer.alloc(2_000_000) }]));
  await send([10, 20, 30].map((timestamp) => ({ value: 'a', partition: 0, timestamp })));
  const inFirst = (offsets) => offsets.find(({ partition }) => partition === 0);
  say('by time', inFirst(await admin.fetchTopicOffsetsByTimestamp(topic, 15)).offset);
  await admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: '2' }] });
  say('low', inFirst(await admin.fetchTopicOffsets(topic)).low);

  const resource = { type: ConfigResourceTypes.TOPIC, name: topic };
  const appendTime = setting('message.timestamp.type', 'LogAppendTime');
  await admin.alterConfigs({ resources: [{ ...resource, ...appendTime }] });
  const configNames = ['message.timestamp.type', 'min.insync.replicas'];
  const { resources } = await admin.describeConfigs({ resources: [{ ...resource, configNames }] });
  say('settings', resources[0].configEntries.map(({ configValue }) => configValue).join(' '));
  await send([{ value: 'b', partition: 0, timestamp: 40 }]);

  const groupId = 'shop';
  await admin.setOffsets({ groupId, topic, partitions: [{ partition: 0, offset: '3' }] });
  const consumer = kafka.consumer({ groupId });
  await consumer.subscribe({ topic });
  await consumer.run({
    eachMessage: ({ message }) => say('read', `${message.value} ${message.timestamp > 1e12}`),
  });
  await wait(500);
  say('state', (await admin.describeGroups([groupId])).groups[0].state);
  say('groups', (await admin.listGroups()).groups.length);
  await refuse('busy', admin.deleteGroups([groupId]));
  await consumer.disconnect();
  await refuse('empty', admin.deleteGroups([groupId]));
  await admin.deleteTopics({ topics: [topic] });
  say('topics', (await admin.listTopics()).join());
  process.exit(0);
}
main();
