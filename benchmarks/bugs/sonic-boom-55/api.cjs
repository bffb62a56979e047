const { mkdirSync } = require('node:fs');
const { readFile } = require('node:fs/promises');
const SonicBoom = require('sonic-boom');

const FILE = '/var/log/api/events.log';
mkdirSync('/var/log/api', { recursive: true });
const log = new SonicBoom({ dest: FILE, sync: true });
log.on('error', require('../../common/log-error.cjs'));

require('../../common/serve.cjs')({
  'POST /events': (event) => log.write(`${event}\n`),
  'GET /events': () => readFile(FILE, 'utf8'),
});
