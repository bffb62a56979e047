// The services with a bug in both variants, and the correct ones, with the two checks on.
import { catalogue as correct } from './correct/catalogue.js';
import { catalogue } from './services/catalogue.js';

const checks = { 'requests-linearizable': true, 'requests-atomic': true };

export default Object.fromEntries([
  ...catalogue.flatMap(({ name, createSimulation }) => [
    [name, createSimulation(true, { checks })],
    [`${name}-fixed`, createSimulation(false, { checks })],
  ]),
  ...correct.map(({ name, createSimulation }) => [name, createSimulation(false, { checks })]),
]);
