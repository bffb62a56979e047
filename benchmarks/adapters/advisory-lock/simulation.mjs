import { simulation } from 'splitbrain';
import { postgres } from 'splitbrain/services';

const entry = new URL('./adapter.mjs', import.meta.url);
export default simulation({
  name: 'advisory-lock',
  services: { db: postgres() },
  adapter: { contract: 'lock', entry, timeout: '1s' },
});
