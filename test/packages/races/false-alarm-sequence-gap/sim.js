import { simulation } from 'splitbrain';
import { postgres } from 'splitbrain/services';

const schema =
  'create table wallet (balance int); insert into wallet values (1000); create table withdrawals (receipt serial, amount int)';

export const checks = simulation({
  name: 'false-alarm-sequence-gap',
  services: {
    db: postgres({ server: true, schema }),
    api: { entry: new URL('server.js', import.meta.url), dependsOn: ['db'] },
  },
  checks: { 'requests-linearizable': true },
  async client({ http }) {
    await http.post('api', '/withdrawals', { amount: 5 });
    await http.get('api', '/withdrawals');
  },
});
