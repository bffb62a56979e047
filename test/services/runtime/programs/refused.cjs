const { Worker } = require('node:worker_threads');

for (const start of [
  () => new Worker(__filename, { stdin: true }),
  () => require('node:dgram').createSocket('udp4'),
  () => require('node:child_process').fork(__filename, { execPath: 'python' }),
]) {
  try {
    start();
  } catch (error) {
    console.log(error.code, error.message);
  }
}
