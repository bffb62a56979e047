// Counts the violated histories with repeated values that get a verdict in ten CPU seconds.
//
//   node benchmarks/repeated-values/main.mjs [FIRST_SEED] [COUNT]

import { check, parseHistory } from '../../dist/index.js';
import { generateHistory, KINDS } from './histories.mjs';

const MAX_SECONDS = 10;
const [firstSeed = 1, count = 50] = process.argv.slice(2).map(Number);
const kinds = Object.entries(KINDS);
const decided = { sequential: 0, causal: 0 };

for (let seed = firstSeed; seed < firstSeed + count; seed += 1) {
  const [name, kind] = kinds[seed % kinds.length];
  const text = generateHistory(seed, kind);
  const cells = Object.keys(decided).map((consistency) => {
    const before = process.cpuUsage();
    const { verdict, core } = check(parseHistory(text).history, { consistency });
    const { user, system } = process.cpuUsage(before);
    const seconds = (user + system) / 1e6;
    if (verdict === 'holds') throw new Error(`seed ${seed} passed ${consistency}`);
    if (verdict === 'violated' && seconds <= MAX_SECONDS) decided[consistency] += 1;
    return `${consistency} ${verdict} (${core.length} operations) ${seconds.toFixed(1)} s`;
  });
  console.log([seed, name, ...cells].join('\t'));
}
for (const [level, n] of Object.entries(decided)) console.log(`${level}: ${n} of ${count}`);
