// Calls library functions of the checkout that is linked into the current project.
// Usage: node library.mjs ENTRY SIZE
import { readFileSync } from 'node:fs';
import * as splitbrain from 'splitbrain';

const [entry, size] = process.argv.slice(2);

class Pinger {
  constructor(env) {
    this.env = env;
  }

  onStart() {
    this.env.setTimer('ping', 10_000);
  }

  onTimer() {
    this.env.send((this.env.id + 1) % this.env.nodeCount, { type: 'Ping' });
    this.onStart();
  }

  onMessage() {}
}

const nodes = { nodes: { n: [Pinger, 3] }, duration: `${10 * size}s`, faults: 'default' };
const options = { model: 'cas-register' };

const ENTRIES = {
  runScenario() {
    const text = readFileSync('raft.yaml', 'utf8');
    const scenario = splitbrain.compileScenario(text, 'raft.yaml', splitbrain.PROTOCOLS);
    splitbrain.evaluate(splitbrain.runScenario(scenario, { seed: '1' }));
  },
  simulate: () => splitbrain.evaluate(splitbrain.simulate(nodes)),
  simulateAsync: async () => splitbrain.evaluate(await splitbrain.simulateAsync(nodes)),
  async check() {
    splitbrain.check((await splitbrain.readHistory('history.jsonl')).history, options);
  },
  checkAll() {
    splitbrain.checkAll(splitbrain.parseHistory(readFileSync('history.jsonl')).history, options);
  },
};

await ENTRIES[entry]();
