import { simulation } from 'splitbrain';
import { mongodb } from 'splitbrain/services';

const define = (name, env) =>
  simulation({
    name,
    services: {
      mongo: mongodb(),
      api: {
        entry: new URL('server.js', import.meta.url),
        env,
        restart: 'always',
        dependsOn: ['mongo'],
      },
    },
    checks: { 'requests-atomic': true },
    async client({ http }) {
      await http.post('api', '/posts', { text: 'hello' });
      await http.get('api', '/posts');
    },
  });

export const checks = define('with-seed', { SEED: '1' });
export const control = define('without-seed', {});
