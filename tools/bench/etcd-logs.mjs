// Measures how long the checker takes for Jepsen's etcd logs:
//
//   npm run build && node tools/bench/etcd-logs.mjs <folder>/*.log
import { check, readHistory } from '../../dist/index.js';

/** Each log counts with its best round, so that the JIT is warm. */
const ROUNDS = 5;

const files = process.argv.slice(2);
if (files.length === 0) throw new Error('usage: node tools/bench/etcd-logs.mjs <log>...');
const histories = await Promise.all(files.map(async (file) => (await readHistory(file)).history));
const best = files.map(() => Infinity);
for (let round = 0; round < ROUNDS; round += 1)
  for (const [index, history] of histories.entries()) {
    const begin = performance.now();
    check(history, { model: 'cas-register' });
    best[index] = Math.min(best[index], performance.now() - begin);
  }
best.sort((a, b) => a - b);
const [median, max] = [best[best.length >> 1], best.at(-1)].map((ms) => ms.toPrecision(3));
console.log(`${files.length} logs: median ${median} ms, maximum ${max} ms`);
