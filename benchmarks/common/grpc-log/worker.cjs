const { credentials, makeGenericClientConstructor } = require('@grpc/grpc-js');
const sendMail = require('../send-mail.cjs');

const Log = makeGenericClientConstructor(require('./service.cjs'), 'Log');
const log = new Log('api:50051', credentials.createInsecure(), {
  'grpc.keepalive_time_ms': 15_000,
  'grpc.keepalive_timeout_ms': 3000,
  'grpc.max_reconnect_backoff_ms': 5000,
});
const seen = new Set();

function follow() {
  log
    .follow({})
    .on('data', (job) => {
      if (!seen.has(job)) sendMail(job);
      seen.add(job);
    })
    .on('error', require('../log-error.cjs'))
    .on('status', () => setTimeout(follow, 500));
}

follow();
