const { createClient } = require('redis');
const logError = require('../../common/log-error.cjs');
const sendMail = require('../../common/send-mail.cjs');

const redis = createClient({ url: 'redis://redis' }).on('error', logError);

function subscribe() {
  redis.subscribe('messages', sendMail).catch((error) => {
    logError(error);
    setTimeout(subscribe, 1000);
  });
}

redis.connect().then(subscribe);
