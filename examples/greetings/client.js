// Sends REQUESTS requests over one keep-alive connection.
import { once } from 'node:events';
import { Agent, request } from 'node:http';

const { HOST: host = 'localhost', PORT: port = 3000, REQUESTS = 1 } = process.env;
const agent = new Agent({ keepAlive: true, maxSockets: 1 });

for (let asked = 0; asked < Number(REQUESTS); asked += 1) {
  const asking = request({ host, port, agent, method: 'POST' });
  asking.end(JSON.stringify({ name: `number ${asked}` }));
  const [response] = await once(asking, 'response');
  let text = '';
  for await (const chunk of response) text += chunk;
  if (response.statusCode !== 200 || !JSON.parse(text).greeting) throw new Error(text);
}
agent.destroy();
