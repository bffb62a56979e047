// Calls the greeter through an agent, through fetch and from a timer.
import { Agent, get } from 'node:http';

const agent = new Agent({ keepAlive: true });
const ask = (path) =>
  new Promise((resolve, reject) => {
    get(`http://greeter:8080${path}`, { agent }, (response) => {
      response.resume().on('end', resolve);
    }).on('error', reject);
  });

await ask('/new');
await ask('/again');
await fetch('http://greeter:8080/fetch');
setTimeout(() => {
  Promise.resolve('/later').then(ask);
}, 10);
