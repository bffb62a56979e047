// Schedules two jobs with agenda, which stores them in MongoDB.
import { MongoBackend } from '@agendajs/mongo-backend';
import { Agenda } from 'agenda';

const backend = new MongoBackend({ address: process.env.MONGODB_URL });
const agenda = new Agenda({ backend, processEvery: 500 });
agenda.on('error', ({ name }) => {
  console.log(name);
});
agenda.define('greet', ({ attrs }) => {
  console.log(`greets ${attrs.data.who}`);
});
await agenda.start();
await agenda.now('greet', { who: 'ann' });
await agenda.schedule('in 6 seconds', 'greet', { who: 'bob' });
