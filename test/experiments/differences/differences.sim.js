// The variants of a service differ in one respect.
import { simulation } from 'splitbrain';
import { http, postgres, redis } from 'splitbrain/services';

const RACES = { 'requests-linearizable': true };
const FAULTS = { 'requests-atomic': true };
const MEMBERS = `create table members (id int primary key, role text);
  insert into members values (1, 'owner'), (2, 'owner')`;

function define(file, variants, createServers, checks, client) {
  return variants.map((VARIANT) => {
    const servers = createServers();
    const entry = new URL(`${file}.mjs`, import.meta.url);
    const api = { entry, env: { VARIANT }, dependsOn: Object.keys(servers) };
    const name = `${file}-${VARIANT}`;
    return simulation({
      name,
      services: { ...servers, api },
      clients: 1,
      client,
      faults: 'none',
      checks,
      duration: '2s',
    });
  });
}

const withRedis = () => ({ cache: redis() });
const withMembers = () => ({ db: postgres({ server: true, schema: MEMBERS }) });
const withMocks = () => ({
  bank: http({ '*': { status: 200 } }),
});

const write = ({ http }) => http.post('api', '/items');

async function writeAndRead({ http }) {
  await write({ http });
  for (const path of ['/items', '/stock']) await http.get('api', path);
}

async function stepDownAndReturn({ http }) {
  for (const id of [1, 2])
    for (const role of ['member', 'owner']) await http.post('api', '/roles', { id, role });
}

export default [
  ...define('tickets', ['id', 'hidden', 'fixed'], withRedis, RACES, write),
  ...define('owners', ['fixed'], withMembers, RACES, stepDownAndReturn),
  ...define('details', ['strict'], withRedis, FAULTS, writeAndRead),
  ...define('undo', ['leak', 'fixed'], withMocks, FAULTS, writeAndRead),
];
