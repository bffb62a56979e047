// An ES module runs inside a promise job, so other promise jobs run before ticks.
import { setTimeout as wait } from 'node:timers/promises';

const tell = (what) => () => console.log(what);

process.nextTick(tell('tick'));
Promise.resolve().then(() => {
  console.log('job');
  process.nextTick(tell('tick of job'));
});
queueMicrotask(tell('second job'));
setImmediate(tell('immediate'));
console.log('before await');
await null;
console.log('after await');
process.nextTick(tell('tick after await'));
await wait(10);
console.log('after 10');
process.on('beforeExit', tell('nothing left'));
