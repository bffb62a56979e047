// The services with a bug in both variants, and the correct ones, with the two checks on.
import { catalogue as correct } from './correct/catalogue.js';
import { catalogue } from './services/catalogue.js';

/** No experiment can interrupt the asynchronous SQLite driver, which is all that these call. */
const UNINTERRUPTIBLE = ['short-links', 'sqlite-check-then-insert'];

// Once it is fixed, `sqlite-transfer` has a single commit, which no fault can split.
const SINGLE_COMMIT = [...UNINTERRUPTIBLE, 'sqlite-transfer'];

const getOptions = (name, isAtomic = UNINTERRUPTIBLE.includes(name)) => ({
  checks: { 'requests-linearizable': true, 'requests-atomic': !isAtomic },
});

export default Object.fromEntries([
  ...catalogue.flatMap(({ name, createSimulation }) => [
    [name, createSimulation(true, getOptions(name))],
    [`${name}-fixed`, createSimulation(false, getOptions(name, SINGLE_COMMIT.includes(name)))],
  ]),
  ...correct.map(({ name, createSimulation }) => [name, createSimulation(false, getOptions(name))]),
]);
