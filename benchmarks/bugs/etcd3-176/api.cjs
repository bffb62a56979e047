// A replica campaigns again after an error, as the manual of etcd3 advises.
const { hostname } = require('node:os');
const { Etcd3 } = require('etcd3');

const election = new Etcd3({ hosts: 'http://etcd:2379' }).election('scheduler', 10);
const won = new Set();

(function campaign() {
  const current = election.campaign(hostname());
  current.on('elected', () => won.add(current));
  current.on('error', (error) => {
    console.error(error.message);
    won.delete(current);
    setTimeout(campaign, 5000);
  });
})();

require('../../common/serve.cjs')({ 'GET /leads': () => won.size > 0 });
