import { cpSync, existsSync, readFileSync, statSync } from 'node:fs';

// The example runs from a copy, where it finds the packages of test/packages.
const copy = new URL('../../test/packages/.splitbrain/kafka-failover/', import.meta.url);
cpSync(new URL('../../examples/failover/lost-message/', import.meta.url), copy, {
  recursive: true,
  // Workers load this file too, while others already read the copy.
  filter: (from, to) =>
    !existsSync(to) || statSync(to).isDirectory() || !readFileSync(from).equals(readFileSync(to)),
});
const { ordersWith } = await import(new URL('lost-message.sim.js', copy));

/** The fixed example, on brokers that flush each write and so must lose nothing. */
export default ordersWith('kafka-failover', '-1', { minInSyncReplicas: 2, flush: 'always' });
