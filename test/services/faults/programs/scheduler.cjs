// Logs its local time. With SCHEDULE, it also works at midnight, in one of two common ways.
const { SCHEDULE, ZONE } = process.env;

console.log(new Date().toLocaleString('sv', { timeZone: ZONE }));
const work = () => console.log('midnight');
if (SCHEDULE === 'timeout') setTimeout(work, new Date().setHours(24, 0, 0, 0) - Date.now());
if (SCHEDULE === 'interval') setInterval(() => Date.now() % 86_400_000 < 1000 && work(), 1000);
require('node:http')
  .createServer((_, response) => response.end())
  .listen(3000);
