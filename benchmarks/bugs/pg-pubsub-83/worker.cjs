const PGPubsub = require('pg-pubsub');
const logError = require('../../common/log-error.cjs');
const sendMail = require('../../common/send-mail.cjs');

const pubsub = new PGPubsub({
  connectionString: 'postgres://app@db/postgres',
  connectionTimeoutMillis: 5000,
  keepAlive: true,
  keepAliveInitialDelayMillis: 5000,
});
pubsub.on('error', logError);

let deliveries = 0;
function deliver(event) {
  deliveries += 1;
  sendMail(`${event}, delivery ${deliveries}`);
}

Promise.resolve(pubsub.addChannel('events', deliver)).catch(logError);

require('../../common/shutdown.cjs')(() => pubsub.close());
