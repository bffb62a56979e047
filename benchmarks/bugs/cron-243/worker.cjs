const { CronJob } = require('cron');
const sendMail = require('../../common/send-mail.cjs');

const job = new CronJob('*/10 * * * * *', sendReport, null, true);
const getNextTime = () => job.nextDate().format('HH:mm:ss');
let scheduledTime = getNextTime();
let runs = 0;

function sendReport() {
  runs += 1;
  sendMail(`${scheduledTime}, run ${runs}`);
  scheduledTime = getNextTime();
}

require('../../common/shutdown.cjs')(() => job.stop());
