// The services with a bug in both variants, and the correct ones, with the two checks on.
import { catalogue as correct } from './correct/catalogue.js';
import { catalogue } from './services/catalogue.js';

/** No experiment can interrupt the asynchronous SQLite driver, which is all that these call. */
const UNINTERRUPTIBLE = ['short-links', 'sqlite-check-then-insert'];

/** These have a single commit, which no fault can split. */
const SINGLE_COMMIT = ['sqlite-transfer-fixed'];

function getOptions(name) {
  const isInterruptible =
    !UNINTERRUPTIBLE.includes(name.replace(/-fixed$/, '')) && !SINGLE_COMMIT.includes(name);
  return { checks: { 'requests-linearizable': true, 'requests-atomic': isInterruptible } };
}

export default Object.fromEntries([
  ...catalogue.flatMap(({ name, createSimulation }) => [
    [name, createSimulation(true, getOptions(name))],
    [`${name}-fixed`, createSimulation(false, getOptions(`${name}-fixed`))],
  ]),
  ...correct.map(({ name, createSimulation }) => [name, createSimulation(false, getOptions(name))]),
]);
