// A durable list of jobs with one file each. It emits `job` for each new one.
const { EventEmitter } = require('node:events');
const { closeSync, fsyncSync, mkdirSync, openSync, readdirSync } = require('node:fs');

const FOLDER = '/var/lib/jobs';

function sync(path, flags) {
  const descriptor = openSync(path, flags);
  fsyncSync(descriptor);
  closeSync(descriptor);
}

mkdirSync(FOLDER, { recursive: true });

module.exports = Object.assign(new EventEmitter(), {
  list: () => readdirSync(FOLDER),
  add(job) {
    sync(`${FOLDER}/${job}`, 'w');
    sync(FOLDER, 'r');
    this.emit('job', job);
  },
});
