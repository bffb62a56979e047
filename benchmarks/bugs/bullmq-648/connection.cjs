// The ioredis manual's advice for ElastiCache: after READONLY, reconnect and send the command again.
module.exports = {
  host: 'redis',
  keepAlive: 5000,
  maxRetriesPerRequest: null,
  reconnectOnError: ({ message }) => (message.includes('READONLY') ? 2 : false),
};
