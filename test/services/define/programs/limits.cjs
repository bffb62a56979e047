// Reaches a limit of the simulator in the way that argv[2] names.
const { execSync, spawn } = require('node:child_process');
const { createSocket } = require('node:dgram');

const attempt = (action) => {
  try {
    action();
  } catch {
    // The service continues without it.
  }
};
const crash = () => {
  throw new Error('a bug of the service');
};
const openSocket = () => createSocket('udp4');
const readRevision = () => execSync('git rev-parse HEAD');
const at = (ms, action) => setTimeout(action, ms);

setInterval(() => {}, 60_000);
({
  'udp-at-start': openSocket,
  'udp-caught': () => at(100, () => attempt(openSocket)),
  'udp-then-crash': () => at(100, () => [attempt(openSocket), crash()]),
  'crash-early': () => at(50, crash),
  probe: () => attempt(readRevision),
  'probe-then-crash': () => [attempt(readRevision), at(100, crash)],
  'spawn-unhandled': () => spawn('convert'),
  'exec-then-crash': () => [at(100, () => attempt(readRevision)), at(200, crash)],
  idle: () => {},
})[process.argv[2]]();
