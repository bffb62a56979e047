// The library needs this function, which Node.js 20 lacks.
Promise.withResolvers ??= () => {
  const result = {};
  result.promise = new Promise((resolve, reject) => Object.assign(result, { resolve, reject }));
  return result;
};

const { Producer } = require('@platformatic/kafka');

const topics = ['mails'];
// The retries last for 7 s, which is longer than a leader election.
const producer = new Producer({
  clientId: 'api',
  bootstrapBrokers: ['broker1:9092', 'broker2:9092', 'broker3:9092'],
  autocreateTopics: true,
  retries: 28,
  retryDelay: 250,
});

/** Adds the brokers that a failed send has tried, and the current leader, to its error. */
async function explain(error) {
  const describe = (one) => [one.message, ...(one.errors ?? []).map(describe)].join(' ');
  const tried = [...new Set(describe(error).match(/broker\d/g))].join(', ');
  const metadata = await producer.metadata({ topics, forceUpdate: true });
  const leader = metadata.brokers.get(metadata.topics.get('mails').partitions[0].leader)?.host;
  const isStale = leader !== undefined && tried !== '' && !tried.includes(leader);
  return isStale ? new Error(`all retries went to ${tried}, but the leader is ${leader}`) : error;
}

require('../../common/serve.cjs')({
  async 'POST /jobs'(job) {
    try {
      await producer.send({ messages: [{ topic: 'mails', value: Buffer.from(job) }] });
    } catch (error) {
      throw await explain(error);
    }
  },
});
