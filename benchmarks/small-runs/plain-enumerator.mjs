// The baseline: a loop around `runScenario` with a full trace. It loses up to two messages, and
// copies one more to just after each later mark of its receiver. It repeats that for the given time.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** Kinds of trace row, from src/sim/engine/event-kind.ts. */
const SEND = 16;
const MARK = 18;
const LATENCY_US = 5000;
const MAX_LOSSES = 2;

const [checkout, file, budgetSeconds] = process.argv.slice(2);
const library = await import(pathToFileURL(join(checkout, 'dist/index.js')).href);
const scenario = library.compileScenario(readFileSync(file, 'utf8'), file, library.PROTOCOLS);
const names = [...scenario.servers, ...scenario.clients];
let runs = 0;

/** Returns the trace rows of the fault phase. */
function run(actions) {
  runs += 1;
  const schedule = actions.map((action, index) => ({
    id: `f${index}`,
    start: { atUs: 1 },
    end: null,
    action,
  }));
  const { trace } = library.runScenario(scenario, { seed: '1', trace: 'full', schedule });
  return Array.from({ length: trace.rows }, (_, index) => trace.row(index)).filter(
    ({ timeUs }) => timeUs > 0 && timeUs < scenario.durationUs,
  );
}

function isAlike(one, other) {
  return (
    one.node === other.node && one.peer === other.peer && one.payload.type === other.payload.type
  );
}

function deliverAt({ node, peer, payload }, arrivesUs) {
  return {
    kind: 'message',
    type: payload.type,
    from: names[node],
    to: names[peer],
    nth: 1,
    arrivesUs,
  };
}

function enumerate(lost, firstLosable) {
  const losses = lost.map((send) => deliverAt(send, []));
  const rows = run(losses);
  const sends = rows
    .filter(({ kind }) => kind === SEND)
    .filter((send, _, all) => all.find((other) => isAlike(send, other)) === send);
  for (const [index, send] of sends.entries()) {
    if (lost.some((other) => isAlike(send, other))) continue;
    const marks = rows.filter(
      ({ kind, node, timeUs }) => kind === MARK && node === send.peer && timeUs > send.timeUs,
    );
    for (const markUs of new Set(marks.map(({ timeUs }) => timeUs)))
      run([...losses, deliverAt(send, [send.timeUs + LATENCY_US, markUs + 1])]);
    if (index >= firstLosable && lost.length < MAX_LOSSES) enumerate([...lost, send], index + 1);
  }
}

const passes = [];
do {
  enumerate([], 0);
  const { user, system } = process.cpuUsage();
  passes.push({ runs, cpuSeconds: (user + system) / 1e6 });
} while (passes.at(-1).cpuSeconds < Number(budgetSeconds));
console.log(JSON.stringify(passes));
