import { editIn, entry, IN_MEMORY, simulation } from './edits.mjs';

const register = editIn('register.ts');
const shelf = editIn('shelf.mjs');
const gateway = editIn('gateway.mjs');

const WITHOUT_CAS = simulation(', cas: 1', '');
const REGISTER = {
  template: 'store',
  design:
    'Every server keeps a copy of each key in memory, with a version that consists of a counter and a writer. An operation first queries a majority for the latest version. A write then stores its value with the next counter at a majority, and a read stores the value that it found.',
  feature: [...entry('register.ts'), IN_MEMORY, WITHOUT_CAS],
};
const SHELF = {
  template: 'store',
  design:
    'One server keeps each key in a JSON file, and runs the operations of a key one at a time. A write fills a temporary file, fsyncs it, renames it and fsyncs the directory. A read returns the contents of the file, or null if there is none.',
  feature: [
    ...entry('shelf.mjs'),
    simulation("timeout: '300ms',", "timeout: '300ms',\n    servers: 1,"),
    simulation('{ mix: { read: 2, write: 1, cas: 1 } }', '{ mix: { read: 2, write: 1 }, keys: 3 }'),
  ],
};
const GATEWAY = {
  template: 'store',
  design:
    "Each key belongs to one server, which keeps it in memory. Clients ask any server over HTTP, with GET for a read, PUT for a write and PATCH for a compare-and-set, and that server forwards the request to the key's owner with a timeout of 250 ms. The status 404 means a missing key, 409 a failed comparison, and 5xx an unknown outcome.",
  feature: [
    ...entry('gateway.mjs'),
    IN_MEMORY,
    simulation('cas: 1 } }', "cas: 1 }, think: ['20ms', '100ms'] }"),
  ],
};

export const STORE_MISTAKES = [
  {
    ...REGISTER,
    showsIn: 'messages',
    mistake:
      'A replica stores every value that it is sent without comparing versions, so an older Store overwrites a newer value.',
    edits: [register(' && isNewer(entry, entries.get(key) ?? EMPTY)', '')],
  },
  {
    ...SHELF,
    showsIn: 'files',
    mistake:
      'All keys share one temporary file, so concurrent writes to different keys exchange or lose their values.',
    edits: [shelf('${key}.tmp', 'value.tmp')],
  },
  {
    ...SHELF,
    showsIn: 'files',
    mistake:
      'A write deletes the old file before the rename, so a crash between the two loses the key.',
    edits: [
      shelf(
        '    await fs.rename(',
        '    await fs.rm(`${directory}/${key}.json`, { force: true });\n    await fs.rename(',
      ),
    ],
  },
  {
    ...GATEWAY,
    set: 2,
    showsIn: 'tcp',
    mistake:
      'A server that cannot reach the owner answers 404, so the client takes an error for a missing key or a completed write.',
    edits: [gateway('status: 502', 'status: 404')],
  },
  {
    ...GATEWAY,
    set: 2,
    showsIn: 'tcp',
    mistake:
      "A forwarding server turns the owner's 409 into 200, so a failed compare-and-set is reported as a success.",
    edits: [gateway('status: upstream.status,', 'status: upstream.status === 404 ? 404 : 200,')],
  },
  {
    ...GATEWAY,
    showsIn: 'tcp',
    mistake:
      'A server does not wait for the owner when it forwards a PUT, so it confirms a write that has not happened.',
    edits: [
      gateway(
        '      const upstream = await call(owner, method, path, body);',
        "      const sent = call(owner, method, path, body);\n      sent.catch(() => {});\n      const upstream = method === 'PUT' ? { status: 200 } : await sent;",
      ),
    ],
  },
];
