// Local time in several zones, around their daylight saving changes.
const { once } = require('node:events');
const { runInNewContext } = require('node:vm');
const { Worker } = require('node:worker_threads');

const HALF_HOUR_MS = 1_800_000;
const CHANGES = {
  'Europe/Berlin': ['2026-03-29T01:00Z', '2026-10-25T01:00Z'],
  'Europe/London': ['2026-10-25T01:00Z'],
  'America/New_York': ['2026-03-08T07:00Z', '2026-11-01T06:00Z'],
  'America/Santiago': ['2026-04-05T03:00Z', '2026-09-06T04:00Z'],
  'Australia/Lord_Howe': ['2026-04-04T15:00Z', '2026-10-03T15:30Z'],
  'Asia/Kathmandu': ['2026-12-31T18:15Z'],
  UTC: ['2026-01-31T23:59:59.999Z'],
};
const FIELDS = ['FullYear', 'Year', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
const TEXTS = `2026|2026-03|2026-03-29|2026-3-29|2026/03/29|3/29/2026|03-29-2026|+002026-03-29T02:30
2026-03-29T02:30|2026-10-25T02:30:00.123456|2026-03-29t24:00|2026-03-29T02:30Z|2026-03-29T02:30-0330
2026-03-29 02:30|2026-03-29 02:30:00+02|2026-03-29 02:30:00.5 Z|2026-03-29Z| 2026-03-29|2026-03-29 |1
March 8, 2026 2:30 PM|8 Mar 2026 02:30 EST|Sun, 29 Mar 2026 01:00:00 GMT|29-Mar-2026 10:00|Aug 1 2026
Mar 8 2026 10:00 GMT-0700 (Zone)|Mar 8 2026 (UTC)|Mar 8 2026 (open|UTC Mar 8 2026|10:00 2026/03/29
Sun Mar 29 10:00:00 +0100 2026|2026-13-01|nonsense|`.split(/[|\n]/);
const PROBE = `[new Date(2026, 6, 1).getTime(), Date.parse('2026-07-01T00:00'), new Date(2e12) + '',
  new Date(2e12).toLocaleTimeString('de'), Intl.DateTimeFormat().resolvedOptions().timeZone].join()`;

function show(ms) {
  const date = new Date(ms);
  const fields = [...FIELDS, 'Day', 'TimezoneOffset'].map((field) => date[`get${field}`]());
  console.log(fields.join(), `${date}`, date.toDateString(), date.toTimeString());
  console.log(date.toLocaleString(), date.toLocaleDateString('de', { timeZone: undefined }));
  console.log(FIELDS.map((field, at) => new Date(ms)[`set${field}`](fields[at] + 1)).join());
  console.log(new Date(ms).setHours(0, 0, 0, 0), new Date(ms).setFullYear(2030, 5));
  console.log(+new Date(fields[0], fields[2], fields[3], 2, 15), Date.parse(date), +new Date(date));
}

async function main() {
  for (const [zone, changes] of Object.entries(CHANGES)) {
    process.env.TZ = zone;
    for (const change of changes)
      for (let step = -2; step <= 2; step += 1) show(Date.parse(change) + step * HALF_HOUR_MS);
    show(NaN);
    for (const text of TEXTS) console.log(text, Date.parse(text), +new Date(text));
    console.log(
      [null, undefined, true, ['2026/03/29'], { valueOf: () => 5 }]
        .map((one) => +new Date(one))
        .join(),
    );
    console.log(eval(PROBE), Function(`return ${PROBE}`)(), runInNewContext(PROBE));
    console.log(
      new Intl.DateTimeFormat('en', { timeStyle: 'full', timeZone: 'Asia/Tokyo' }).format(2e12),
    );
  }
  process.env.TZ = 'Asia/Tokyo';
  const source = `process.env.TZ = 'Europe/Paris'; require('worker_threads').parentPort.postMessage(${PROBE})`;
  console.log(...(await once(new Worker(source, { eval: true, env: {} }), 'message')));
}

main();
