// Prints the order of ticks, promise jobs, immediates, timers and file callbacks.
const fs = require('node:fs');
const { setTimeout: wait } = require('node:timers/promises');

const tell = (what) => () => console.log(what);

setTimeout(tell('timer 60'), 60);
setTimeout(() => {
  console.log('timer 10');
  process.nextTick(tell('tick of timer 10'));
  Promise.resolve().then(tell('job of timer 10'));
  setImmediate(tell('immediate of timer 10'));
}, 10);
setTimeout(tell('second timer 10'), 10);
process.nextTick(() => {
  console.log('tick');
  process.nextTick(tell('tick of tick'));
  queueMicrotask(tell('job of tick'));
});
process.nextTick(tell('second tick'));
Promise.resolve().then(() => {
  console.log('job');
  process.nextTick(tell('tick of job'));
  return Promise.resolve().then(tell('job of job'));
});
queueMicrotask(tell('second job'));
(async () => {
  console.log('async');
  await null;
  console.log('after await');
  await wait(120);
  console.log('after 120');
  fs.readFile(__filename, () => {
    console.log('file');
    setTimeout(tell('timer of file'), 20);
    setImmediate(() => {
      console.log('immediate of file');
      setImmediate(tell('immediate of immediate'));
      process.nextTick(tell('tick of immediate'));
    });
    setImmediate(tell('second immediate of file'));
    process.nextTick(tell('tick of file'));
  });
})();
const interval = setInterval(() => {
  console.log('interval');
  interval.count = (interval.count ?? 0) + 1;
  if (interval.count === 2) clearInterval(interval);
}, 250);
console.log('end of file');
