const cron = require('node-cron');
const sendMail = require('../../common/send-mail.cjs');

const task = cron.schedule('*/10 * * * * *', () => sendMail(new Date().toISOString()), {
  timezone: 'Europe/Berlin',
});

require('../../common/shutdown.cjs')(() => task.stop());
