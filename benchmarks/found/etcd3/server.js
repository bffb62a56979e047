// Campaigns again 5 s after an error, as the documentation of etcd3 does. Responds with how many of its
// campaigns are elected.
import { createServer } from 'node:http';
import { Etcd3 } from 'etcd3';

const { ETCD_URL, HOST, PORT = 3000 } = process.env;
const election = new Etcd3({ hosts: ETCD_URL }).election('scheduler', 10);
const elected = new Set();
let count = 0;

function campaign() {
  const name = `campaign ${(count += 1)}`;
  const current = election.campaign(name);
  current.on('elected', () => {
    console.log(`${name} is elected`);
    elected.add(current);
  });
  current.on('error', ({ message }) => {
    console.log(`${name} failed: ${message.slice(0, 60)}`);
    elected.delete(current);
    setTimeout(campaign, 5000);
  });
}

campaign();
createServer((_request, response) => response.end(String(elected.size))).listen(PORT, HOST);
