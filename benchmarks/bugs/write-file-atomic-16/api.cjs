// Keeps recent items in a file. A power loss may undo the last writes, but must not damage the file.
const { existsSync, mkdirSync, readFileSync } = require('node:fs');
const { promisify } = require('node:util');
const writeFile = promisify(require('write-file-atomic'));

const FILE = '/var/lib/api/recent.json';
mkdirSync('/var/lib/api', { recursive: true });
let recent = existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : [];

require('../../common/serve.cjs')({
  'POST /items'(item) {
    recent = [...recent, item].slice(-10);
    return writeFile(FILE, JSON.stringify(recent));
  },
});
