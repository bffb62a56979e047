import { simulation } from 'splitbrain';
import { http, redis } from 'splitbrain/services';

export const checks = simulation({
  name: 'false-alarm-intended-partial-effects',
  services: {
    cache: redis(),
    provider: http({ '*': { status: 200 } }),
    api: { entry: new URL('server.js', import.meta.url), restart: 'always', dependsOn: ['cache'] },
  },
  checks: { 'requests-atomic': true },
  duration: '3s',
  async client({ http }) {
    for (const path of ['/comments', '/projects', '/orders'])
      await http.post('api', path, { text: 'hello' });
    await http.get('api', '/state');
  },
});
