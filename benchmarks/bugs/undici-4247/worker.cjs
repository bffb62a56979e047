const { EventSource } = require('undici');
const sendMail = require('../../common/send-mail.cjs');

const seen = new Set();
const events = new EventSource('http://api:3001/jobs');
events.addEventListener('error', () => console.error('The event stream was interrupted.'));
events.addEventListener('message', ({ data: job }) => {
  if (!seen.has(job)) sendMail(job);
  seen.add(job);
});
