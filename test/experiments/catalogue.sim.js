// The services with a bug in both variants, and the correct ones, with the two checks on.
import { catalogue as correct } from './correct/catalogue.js';
import { catalogue } from './services/catalogue.js';

/** No experiment can interrupt the asynchronous SQLite driver, which is all that these call. */
const UNINTERRUPTIBLE = ['short-links', 'sqlite-check-then-insert'];

const getOptions = (name) => ({
  checks: { 'requests-linearizable': true, 'requests-atomic': !UNINTERRUPTIBLE.includes(name) },
});

export default Object.fromEntries([
  ...catalogue.flatMap(({ name, createSimulation }) => [
    [name, createSimulation(true, getOptions(name))],
    [`${name}-fixed`, createSimulation(false, getOptions(name))],
  ]),
  ...correct.map(({ name, createSimulation }) => [name, createSimulation(false, getOptions(name))]),
]);
