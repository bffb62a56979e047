// Spawns a program that is not installed.
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { promisify } from 'node:util';

const told = ({ message, code, errno, syscall, path, spawnargs }) =>
  console.log(message, code, errno, syscall, path, spawnargs);

const child = spawn('no-such-program', ['a', 'b']);
console.log(child.pid, typeof child.stdout.on);
child.on('error', told).on('exit', () => console.log('no'));
await new Promise((done) => child.on('close', (...given) => done(console.log('close', ...given))));
await new Promise((done) => execFile('no-such-program', ['a'], (error) => done(told(error))));
await promisify(execFile)('no-such-program').catch(told);
const { error, status, pid } = spawnSync('no-such-program', ['a']);
told(error);
console.log(status, pid);
try {
  execFileSync('no-such-program');
} catch (thrown) {
  told(thrown);
}
