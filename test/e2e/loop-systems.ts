// Systems with two bugs each. `write` returns their files with either bug turned on or off.

function changeRules(base, scenario, rules) {
  return (...bugs) => ({
    'system.mjs': `
      import { extendProtocol } from 'splitbrain';
      export const mine = extendProtocol('${base}', {
        name: 'mine',
        subclass: (Base) => class extends Base {
          ${rules.map(([method, body], at) => `${method}(...args) { ${bugs[at] ? body : `return super.${method}(...args);`} }`).join('\n')}
        },
      });
      export const scenarios = [${JSON.stringify({ name: 'mine', protocol: 'mine', duration: '2s', ...scenario })}];`,
  });
}

const LOSSY = { network: { loss: '10%' }, workload: 'default' };
const LOST_RELEASE = {
  workload: 'default',
  config: { tick: '1s', sessionTimeout: '6s' },
  duration: '8s',
  faults: [
    {
      when: { mark: 'acquired', node: 'c1' },
      kind: 'messages',
      from: 'c1',
      to: 'servers',
      types: ['Write', 'Ping'],
      drop: '100%',
      for: '4500ms',
    },
  ],
};

export const SYSTEMS = {
  raft: {
    failures: ['election-quorum', 'liveness'],
    write: changeRules('raft', { workload: 'default', duration: '1s' }, [
      ['majority', "return this.role === 'candidate' ? 1 : super.majority(...args);"],
      ['acceptsProposals', 'return this.log.lastIndex < 10 && super.acceptsProposals();'],
    ]),
  },
  redlock: {
    failures: ['validity-at-return', 'owner-only-release'],
    write: changeRules('redlock', { workload: 'default', duration: '1s' }, [
      ['validityUs', 'return 2 * this.ttlUs();'],
      ['newValue', "return 'locked';"],
    ]),
  },
  zookeeper: {
    failures: ['mutual-exclusion-grant', 'no-orphan'],
    write: changeRules('zookeeper', LOST_RELEASE, [
      ['blocker', 'return args[1] === 1 ? null : super.blocker(...args);'],
      ['retriesDelete', 'return false;'],
    ]),
  },
  '2pc': {
    failures: ['commit-validity', 'termination'],
    write: changeRules('commit', LOSSY, [
      ['votesOverdue', "this.decide(args[0], 'commit', 'timeout');"],
      ['mayForget', 'return false;'],
    ]),
  },
  tcc: {
    failures: ['no-lost-reservation', 'every-transaction-ends'],
    write: changeRules('tcc', LOSSY, [
      ['toCancel', 'return [];'],
      ['shouldRetry', 'return false;'],
    ]),
  },
  adapter: {
    failures: ['linearizable', 'liveness'],
    write: (isStale, getsFull) => ({
      'system.mjs': `
        import { simulation } from 'splitbrain';
        export default simulation({
          name: 'mine', duration: '1s', faults: [],
          adapter: { contract: 'store', entry: './store.mjs', timeout: '100ms', servers: 1 },
        });`,
      'store.mjs': `
        export function server() {
          const [values, older] = [new Map(), new Map()];
          let writes = 0;
          return {
            read: ({ key }) => ${isStale ? 'older' : 'values'}.get(key),
            write({ key, value, refuse }) {
              ${getsFull ? "if (++writes > 5) return refuse('full');" : ''}
              older.set(key, values.get(key));
              values.set(key, value);
            },
          };
        }`,
    }),
  },
  service: {
    failures: ['no-exceptions', 'no-exceptions'],
    write: (breaksCart, breaksSearch) => ({
      'system.mjs': `
        import { simulation } from 'splitbrain';
        const service = { entry: './server.mjs', restart: 'always' };
        export default simulation({
          name: 'mine', duration: '3s', faults: [], clients: 1,
          services: { cart: service, search: service },
          async client({ http, wait }) {
            for (const host of ['cart', 'search']) {
              await wait(200);
              await http.get(host, '/' + host);
            }
          },
        });`,
      'server.mjs': `
        import { createServer } from 'node:http';
        const logs = { '/cart': '${breaksCart ? '' : '[]'}', '/search': '${breaksSearch ? '' : '[]'}' };
        createServer((request, response) => {
          response.end('ok');
          setTimeout(function audit() { JSON.parse(logs[request.url] ?? '[]'); }, 50);
        }).listen(3000);`,
    }),
  },
};
